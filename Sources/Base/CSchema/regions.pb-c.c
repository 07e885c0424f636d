/* Made by protoc-c through `make schema`. Change the .proto file instead of this one. */
/* Generated from: regions.proto */

/* Do not generate deprecated warnings for self */
#ifndef PROTOBUF_C__NO_DEPRECATED
#define PROTOBUF_C__NO_DEPRECATED
#endif

#include "regions.pb-c.h"
void   cairn__region_table__init
                     (Cairn__RegionTable         *message)
{
  static const Cairn__RegionTable init_value = CAIRN__REGION_TABLE__INIT;
  *message = init_value;
}
void   cairn__region_row__init
                     (Cairn__RegionRow         *message)
{
  static const Cairn__RegionRow init_value = CAIRN__REGION_ROW__INIT;
  *message = init_value;
}
void   cairn__shard_region__init
                     (Cairn__ShardRegion         *message)
{
  static const Cairn__ShardRegion init_value = CAIRN__SHARD_REGION__INIT;
  *message = init_value;
}
void   cairn__add_region__init
                     (Cairn__AddRegion         *message)
{
  static const Cairn__AddRegion init_value = CAIRN__ADD_REGION__INIT;
  *message = init_value;
}
static const ProtobufCFieldDescriptor cairn__region_table__field_descriptors[2] =
{
  {
    NULL, /* CODE_SIZE */
    1,
    PROTOBUF_C_LABEL_REQUIRED,
    PROTOBUF_C_TYPE_UINT32,
    0,   /* quantifier_offset */
    offsetof(Cairn__RegionTable, first),
    NULL,
    NULL,
    0,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
  {
    NULL, /* CODE_SIZE */
    2,
    PROTOBUF_C_LABEL_REPEATED,
    PROTOBUF_C_TYPE_MESSAGE,
    offsetof(Cairn__RegionTable, n_regions),
    offsetof(Cairn__RegionTable, regions),
    &cairn__region_row__descriptor,
    NULL,
    0,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
};
static const ProtobufCIntRange cairn__region_table__number_ranges[1 + 1] =
{
  { 1, 0 },
  { 0, 2 }
};
const ProtobufCMessageDescriptor cairn__region_table__descriptor =
{
  PROTOBUF_C__MESSAGE_DESCRIPTOR_MAGIC,
  NULL,NULL,NULL,NULL, /* CODE_SIZE */
  sizeof(Cairn__RegionTable),
  2,
  cairn__region_table__field_descriptors,
  NULL, /* CODE_SIZE */
  1,  cairn__region_table__number_ranges,
  (ProtobufCMessageInit) cairn__region_table__init,
  NULL,NULL,NULL    /* reserved[123] */
};
static const ProtobufCFieldDescriptor cairn__region_row__field_descriptors[6] =
{
  {
    NULL, /* CODE_SIZE */
    1,
    PROTOBUF_C_LABEL_REQUIRED,
    PROTOBUF_C_TYPE_UINT32,
    0,   /* quantifier_offset */
    offsetof(Cairn__RegionRow, number),
    NULL,
    NULL,
    0,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
  {
    NULL, /* CODE_SIZE */
    2,
    PROTOBUF_C_LABEL_REQUIRED,
    PROTOBUF_C_TYPE_STRING,
    0,   /* quantifier_offset */
    offsetof(Cairn__RegionRow, name),
    NULL,
    NULL,
    0,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
  {
    NULL, /* CODE_SIZE */
    3,
    PROTOBUF_C_LABEL_REQUIRED,
    PROTOBUF_C_TYPE_BYTES,
    0,   /* quantifier_offset */
    offsetof(Cairn__RegionRow, slots),
    NULL,
    NULL,
    0,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
  {
    NULL, /* CODE_SIZE */
    4,
    PROTOBUF_C_LABEL_REQUIRED,
    PROTOBUF_C_TYPE_UINT32,
    0,   /* quantifier_offset */
    offsetof(Cairn__RegionRow, pending_slot_count),
    NULL,
    NULL,
    0,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
  {
    NULL, /* CODE_SIZE */
    5,
    PROTOBUF_C_LABEL_REQUIRED,
    PROTOBUF_C_TYPE_UINT64,
    0,   /* quantifier_offset */
    offsetof(Cairn__RegionRow, placement_epoch),
    NULL,
    NULL,
    0,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
  {
    NULL, /* CODE_SIZE */
    6,
    PROTOBUF_C_LABEL_OPTIONAL,
    PROTOBUF_C_TYPE_UINT64,
    offsetof(Cairn__RegionRow, has_placement_next),
    offsetof(Cairn__RegionRow, placement_next),
    NULL,
    NULL,
    0,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
};
static const ProtobufCIntRange cairn__region_row__number_ranges[1 + 1] =
{
  { 1, 0 },
  { 0, 6 }
};
const ProtobufCMessageDescriptor cairn__region_row__descriptor =
{
  PROTOBUF_C__MESSAGE_DESCRIPTOR_MAGIC,
  NULL,NULL,NULL,NULL, /* CODE_SIZE */
  sizeof(Cairn__RegionRow),
  6,
  cairn__region_row__field_descriptors,
  NULL, /* CODE_SIZE */
  1,  cairn__region_row__number_ranges,
  (ProtobufCMessageInit) cairn__region_row__init,
  NULL,NULL,NULL    /* reserved[123] */
};
static const ProtobufCFieldDescriptor cairn__shard_region__field_descriptors[2] =
{
  {
    NULL, /* CODE_SIZE */
    1,
    PROTOBUF_C_LABEL_REQUIRED,
    PROTOBUF_C_TYPE_UINT64,
    0,   /* quantifier_offset */
    offsetof(Cairn__ShardRegion, shard),
    NULL,
    NULL,
    0,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
  {
    NULL, /* CODE_SIZE */
    2,
    PROTOBUF_C_LABEL_REQUIRED,
    PROTOBUF_C_TYPE_UINT32,
    0,   /* quantifier_offset */
    offsetof(Cairn__ShardRegion, region),
    NULL,
    NULL,
    0,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
};
static const ProtobufCIntRange cairn__shard_region__number_ranges[1 + 1] =
{
  { 1, 0 },
  { 0, 2 }
};
const ProtobufCMessageDescriptor cairn__shard_region__descriptor =
{
  PROTOBUF_C__MESSAGE_DESCRIPTOR_MAGIC,
  NULL,NULL,NULL,NULL, /* CODE_SIZE */
  sizeof(Cairn__ShardRegion),
  2,
  cairn__shard_region__field_descriptors,
  NULL, /* CODE_SIZE */
  1,  cairn__shard_region__number_ranges,
  (ProtobufCMessageInit) cairn__shard_region__init,
  NULL,NULL,NULL    /* reserved[123] */
};
static const ProtobufCFieldDescriptor cairn__add_region__field_descriptors[1] =
{
  {
    NULL, /* CODE_SIZE */
    1,
    PROTOBUF_C_LABEL_REQUIRED,
    PROTOBUF_C_TYPE_STRING,
    0,   /* quantifier_offset */
    offsetof(Cairn__AddRegion, name),
    NULL,
    NULL,
    0,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
};
static const ProtobufCIntRange cairn__add_region__number_ranges[1 + 1] =
{
  { 1, 0 },
  { 0, 1 }
};
const ProtobufCMessageDescriptor cairn__add_region__descriptor =
{
  PROTOBUF_C__MESSAGE_DESCRIPTOR_MAGIC,
  NULL,NULL,NULL,NULL, /* CODE_SIZE */
  sizeof(Cairn__AddRegion),
  1,
  cairn__add_region__field_descriptors,
  NULL, /* CODE_SIZE */
  1,  cairn__add_region__number_ranges,
  (ProtobufCMessageInit) cairn__add_region__init,
  NULL,NULL,NULL    /* reserved[123] */
};
