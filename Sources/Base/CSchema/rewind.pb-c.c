/* Made by protoc-c through `make schema`. Change the .proto file instead of this one. */
/* Generated from: rewind.proto */

/* Do not generate deprecated warnings for self */
#ifndef PROTOBUF_C__NO_DEPRECATED
#define PROTOBUF_C__NO_DEPRECATED
#endif

#include "rewind.pb-c.h"
void   cairn__item_state__init
                     (Cairn__ItemState         *message)
{
  static const Cairn__ItemState init_value = CAIRN__ITEM_STATE__INIT;
  *message = init_value;
}
void   cairn__rewind_target__init
                     (Cairn__RewindTarget         *message)
{
  static const Cairn__RewindTarget init_value = CAIRN__REWIND_TARGET__INIT;
  *message = init_value;
}
void   cairn__rewind_row__init
                     (Cairn__RewindRow         *message)
{
  static const Cairn__RewindRow init_value = CAIRN__REWIND_ROW__INIT;
  *message = init_value;
}
void   cairn__rewind_counts__init
                     (Cairn__RewindCounts         *message)
{
  static const Cairn__RewindCounts init_value = CAIRN__REWIND_COUNTS__INIT;
  *message = init_value;
}
void   cairn__rewind_item_row__init
                     (Cairn__RewindItemRow         *message)
{
  static const Cairn__RewindItemRow init_value = CAIRN__REWIND_ITEM_ROW__INIT;
  *message = init_value;
}
void   cairn__rewind_change__init
                     (Cairn__RewindChange         *message)
{
  static const Cairn__RewindChange init_value = CAIRN__REWIND_CHANGE__INIT;
  *message = init_value;
}
void   cairn__begin_rewind__init
                     (Cairn__BeginRewind         *message)
{
  static const Cairn__BeginRewind init_value = CAIRN__BEGIN_REWIND__INIT;
  *message = init_value;
}
void   cairn__rewind_reference__init
                     (Cairn__RewindReference         *message)
{
  static const Cairn__RewindReference init_value = CAIRN__REWIND_REFERENCE__INIT;
  *message = init_value;
}
void   cairn__rewinds_query__init
                     (Cairn__RewindsQuery         *message)
{
  static const Cairn__RewindsQuery init_value = CAIRN__REWINDS_QUERY__INIT;
  *message = init_value;
}
void   cairn__rewinds_answer__init
                     (Cairn__RewindsAnswer         *message)
{
  static const Cairn__RewindsAnswer init_value = CAIRN__REWINDS_ANSWER__INIT;
  *message = init_value;
}
void   cairn__rewind_item_info__init
                     (Cairn__RewindItemInfo         *message)
{
  static const Cairn__RewindItemInfo init_value = CAIRN__REWIND_ITEM_INFO__INIT;
  *message = init_value;
}
void   cairn__recent_changes_row__init
                     (Cairn__RecentChangesRow         *message)
{
  static const Cairn__RecentChangesRow init_value = CAIRN__RECENT_CHANGES_ROW__INIT;
  *message = init_value;
}
void   cairn__change_period__init
                     (Cairn__ChangePeriod         *message)
{
  static const Cairn__ChangePeriod init_value = CAIRN__CHANGE_PERIOD__INIT;
  *message = init_value;
}
static const ProtobufCFieldDescriptor cairn__item_state__field_descriptors[6] =
{
  {
    NULL, /* CODE_SIZE */
    1,
    PROTOBUF_C_LABEL_REQUIRED,
    PROTOBUF_C_TYPE_UINT64,
    0,   /* quantifier_offset */
    offsetof(Cairn__ItemState, parent),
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
    offsetof(Cairn__ItemState, name),
    NULL,
    NULL,
    0,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
  {
    NULL, /* CODE_SIZE */
    3,
    PROTOBUF_C_LABEL_OPTIONAL,
    PROTOBUF_C_TYPE_UINT64,
    offsetof(Cairn__ItemState, has_version),
    offsetof(Cairn__ItemState, version),
    NULL,
    NULL,
    0,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
  {
    NULL, /* CODE_SIZE */
    4,
    PROTOBUF_C_LABEL_REQUIRED,
    PROTOBUF_C_TYPE_FIXED64,
    0,   /* quantifier_offset */
    offsetof(Cairn__ItemState, modified),
    NULL,
    NULL,
    0,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
  {
    NULL, /* CODE_SIZE */
    5,
    PROTOBUF_C_LABEL_OPTIONAL,
    PROTOBUF_C_TYPE_UINT32,
    offsetof(Cairn__ItemState, has_mode),
    offsetof(Cairn__ItemState, mode),
    NULL,
    NULL,
    0,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
  {
    NULL, /* CODE_SIZE */
    6,
    PROTOBUF_C_LABEL_OPTIONAL,
    PROTOBUF_C_TYPE_STRING,
    0,   /* quantifier_offset */
    offsetof(Cairn__ItemState, type),
    NULL,
    NULL,
    0,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
};
static const ProtobufCIntRange cairn__item_state__number_ranges[1 + 1] =
{
  { 1, 0 },
  { 0, 6 }
};
const ProtobufCMessageDescriptor cairn__item_state__descriptor =
{
  PROTOBUF_C__MESSAGE_DESCRIPTOR_MAGIC,
  NULL,NULL,NULL,NULL, /* CODE_SIZE */
  sizeof(Cairn__ItemState),
  6,
  cairn__item_state__field_descriptors,
  NULL, /* CODE_SIZE */
  1,  cairn__item_state__number_ranges,
  (ProtobufCMessageInit) cairn__item_state__init,
  NULL,NULL,NULL    /* reserved[123] */
};
static const ProtobufCFieldDescriptor cairn__rewind_target__field_descriptors[4] =
{
  {
    NULL, /* CODE_SIZE */
    1,
    PROTOBUF_C_LABEL_REQUIRED,
    PROTOBUF_C_TYPE_UINT64,
    0,   /* quantifier_offset */
    offsetof(Cairn__RewindTarget, folder),
    NULL,
    NULL,
    0,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
  {
    NULL, /* CODE_SIZE */
    2,
    PROTOBUF_C_LABEL_REQUIRED,
    PROTOBUF_C_TYPE_FIXED64,
    0,   /* quantifier_offset */
    offsetof(Cairn__RewindTarget, time),
    NULL,
    NULL,
    0,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
  {
    NULL, /* CODE_SIZE */
    3,
    PROTOBUF_C_LABEL_OPTIONAL,
    PROTOBUF_C_TYPE_FIXED64,
    offsetof(Cairn__RewindTarget, has_user),
    offsetof(Cairn__RewindTarget, user),
    NULL,
    NULL,
    0,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
  {
    NULL, /* CODE_SIZE */
    4,
    PROTOBUF_C_LABEL_OPTIONAL,
    PROTOBUF_C_TYPE_FIXED64,
    offsetof(Cairn__RewindTarget, has_device),
    offsetof(Cairn__RewindTarget, device),
    NULL,
    NULL,
    0,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
};
static const ProtobufCIntRange cairn__rewind_target__number_ranges[1 + 1] =
{
  { 1, 0 },
  { 0, 4 }
};
const ProtobufCMessageDescriptor cairn__rewind_target__descriptor =
{
  PROTOBUF_C__MESSAGE_DESCRIPTOR_MAGIC,
  NULL,NULL,NULL,NULL, /* CODE_SIZE */
  sizeof(Cairn__RewindTarget),
  4,
  cairn__rewind_target__field_descriptors,
  NULL, /* CODE_SIZE */
  1,  cairn__rewind_target__number_ranges,
  (ProtobufCMessageInit) cairn__rewind_target__init,
  NULL,NULL,NULL    /* reserved[123] */
};
static const ProtobufCFieldDescriptor cairn__rewind_row__field_descriptors[10] =
{
  {
    NULL, /* CODE_SIZE */
    1,
    PROTOBUF_C_LABEL_REQUIRED,
    PROTOBUF_C_TYPE_UINT64,
    0,   /* quantifier_offset */
    offsetof(Cairn__RewindRow, number),
    NULL,
    NULL,
    0,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
  {
    NULL, /* CODE_SIZE */
    2,
    PROTOBUF_C_LABEL_REQUIRED,
    PROTOBUF_C_TYPE_MESSAGE,
    0,   /* quantifier_offset */
    offsetof(Cairn__RewindRow, target),
    &cairn__rewind_target__descriptor,
    NULL,
    0,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
  {
    NULL, /* CODE_SIZE */
    3,
    PROTOBUF_C_LABEL_REQUIRED,
    PROTOBUF_C_TYPE_ENUM,
    0,   /* quantifier_offset */
    offsetof(Cairn__RewindRow, phase),
    &cairn__rewind_phase__descriptor,
    NULL,
    0,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
  {
    NULL, /* CODE_SIZE */
    4,
    PROTOBUF_C_LABEL_REQUIRED,
    PROTOBUF_C_TYPE_FIXED64,
    0,   /* quantifier_offset */
    offsetof(Cairn__RewindRow, created),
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
    offsetof(Cairn__RewindRow, change_last),
    NULL,
    NULL,
    0,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
  {
    NULL, /* CODE_SIZE */
    6,
    PROTOBUF_C_LABEL_REQUIRED,
    PROTOBUF_C_TYPE_UINT64,
    0,   /* quantifier_offset */
    offsetof(Cairn__RewindRow, change_read),
    NULL,
    NULL,
    0,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
  {
    NULL, /* CODE_SIZE */
    7,
    PROTOBUF_C_LABEL_REQUIRED,
    PROTOBUF_C_TYPE_UINT64,
    0,   /* quantifier_offset */
    offsetof(Cairn__RewindRow, cursor),
    NULL,
    NULL,
    0,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
  {
    NULL, /* CODE_SIZE */
    8,
    PROTOBUF_C_LABEL_REQUIRED,
    PROTOBUF_C_TYPE_MESSAGE,
    0,   /* quantifier_offset */
    offsetof(Cairn__RewindRow, counts),
    &cairn__rewind_counts__descriptor,
    NULL,
    0,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
  {
    NULL, /* CODE_SIZE */
    9,
    PROTOBUF_C_LABEL_OPTIONAL,
    PROTOBUF_C_TYPE_FIXED64,
    offsetof(Cairn__RewindRow, has_confirmed_by),
    offsetof(Cairn__RewindRow, confirmed_by),
    NULL,
    NULL,
    0,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
  {
    NULL, /* CODE_SIZE */
    10,
    PROTOBUF_C_LABEL_OPTIONAL,
    PROTOBUF_C_TYPE_FIXED64,
    offsetof(Cairn__RewindRow, has_started),
    offsetof(Cairn__RewindRow, started),
    NULL,
    NULL,
    0,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
};
static const ProtobufCIntRange cairn__rewind_row__number_ranges[1 + 1] =
{
  { 1, 0 },
  { 0, 10 }
};
const ProtobufCMessageDescriptor cairn__rewind_row__descriptor =
{
  PROTOBUF_C__MESSAGE_DESCRIPTOR_MAGIC,
  NULL,NULL,NULL,NULL, /* CODE_SIZE */
  sizeof(Cairn__RewindRow),
  10,
  cairn__rewind_row__field_descriptors,
  NULL, /* CODE_SIZE */
  1,  cairn__rewind_row__number_ranges,
  (ProtobufCMessageInit) cairn__rewind_row__init,
  NULL,NULL,NULL    /* reserved[123] */
};
static const ProtobufCFieldDescriptor cairn__rewind_counts__field_descriptors[6] =
{
  {
    NULL, /* CODE_SIZE */
    1,
    PROTOBUF_C_LABEL_REQUIRED,
    PROTOBUF_C_TYPE_UINT64,
    0,   /* quantifier_offset */
    offsetof(Cairn__RewindCounts, restored),
    NULL,
    NULL,
    0,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
  {
    NULL, /* CODE_SIZE */
    2,
    PROTOBUF_C_LABEL_REQUIRED,
    PROTOBUF_C_TYPE_UINT64,
    0,   /* quantifier_offset */
    offsetof(Cairn__RewindCounts, reverted),
    NULL,
    NULL,
    0,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
  {
    NULL, /* CODE_SIZE */
    3,
    PROTOBUF_C_LABEL_REQUIRED,
    PROTOBUF_C_TYPE_UINT64,
    0,   /* quantifier_offset */
    offsetof(Cairn__RewindCounts, moved),
    NULL,
    NULL,
    0,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
  {
    NULL, /* CODE_SIZE */
    4,
    PROTOBUF_C_LABEL_REQUIRED,
    PROTOBUF_C_TYPE_UINT64,
    0,   /* quantifier_offset */
    offsetof(Cairn__RewindCounts, trashed),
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
    offsetof(Cairn__RewindCounts, skipped),
    NULL,
    NULL,
    0,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
  {
    NULL, /* CODE_SIZE */
    6,
    PROTOBUF_C_LABEL_REQUIRED,
    PROTOBUF_C_TYPE_UINT64,
    0,   /* quantifier_offset */
    offsetof(Cairn__RewindCounts, done),
    NULL,
    NULL,
    0,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
};
static const ProtobufCIntRange cairn__rewind_counts__number_ranges[1 + 1] =
{
  { 1, 0 },
  { 0, 6 }
};
const ProtobufCMessageDescriptor cairn__rewind_counts__descriptor =
{
  PROTOBUF_C__MESSAGE_DESCRIPTOR_MAGIC,
  NULL,NULL,NULL,NULL, /* CODE_SIZE */
  sizeof(Cairn__RewindCounts),
  6,
  cairn__rewind_counts__field_descriptors,
  NULL, /* CODE_SIZE */
  1,  cairn__rewind_counts__number_ranges,
  (ProtobufCMessageInit) cairn__rewind_counts__init,
  NULL,NULL,NULL    /* reserved[123] */
};
static const ProtobufCFieldDescriptor cairn__rewind_item_row__field_descriptors[5] =
{
  {
    NULL, /* CODE_SIZE */
    1,
    PROTOBUF_C_LABEL_REQUIRED,
    PROTOBUF_C_TYPE_UINT64,
    0,   /* quantifier_offset */
    offsetof(Cairn__RewindItemRow, item),
    NULL,
    NULL,
    0,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
  {
    NULL, /* CODE_SIZE */
    2,
    PROTOBUF_C_LABEL_OPTIONAL,
    PROTOBUF_C_TYPE_MESSAGE,
    0,   /* quantifier_offset */
    offsetof(Cairn__RewindItemRow, past),
    &cairn__item_state__descriptor,
    NULL,
    0,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
  {
    NULL, /* CODE_SIZE */
    3,
    PROTOBUF_C_LABEL_OPTIONAL,
    PROTOBUF_C_TYPE_ENUM,
    offsetof(Cairn__RewindItemRow, has_action),
    offsetof(Cairn__RewindItemRow, action),
    &cairn__rewind_action__descriptor,
    NULL,
    0,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
  {
    NULL, /* CODE_SIZE */
    4,
    PROTOBUF_C_LABEL_OPTIONAL,
    PROTOBUF_C_TYPE_ENUM,
    offsetof(Cairn__RewindItemRow, has_skipped),
    offsetof(Cairn__RewindItemRow, skipped),
    &cairn__rewind_skip_reason__descriptor,
    NULL,
    0,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
  {
    NULL, /* CODE_SIZE */
    5,
    PROTOBUF_C_LABEL_OPTIONAL,
    PROTOBUF_C_TYPE_BOOL,
    offsetof(Cairn__RewindItemRow, has_is_done),
    offsetof(Cairn__RewindItemRow, is_done),
    NULL,
    NULL,
    0,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
};
static const ProtobufCIntRange cairn__rewind_item_row__number_ranges[1 + 1] =
{
  { 1, 0 },
  { 0, 5 }
};
const ProtobufCMessageDescriptor cairn__rewind_item_row__descriptor =
{
  PROTOBUF_C__MESSAGE_DESCRIPTOR_MAGIC,
  NULL,NULL,NULL,NULL, /* CODE_SIZE */
  sizeof(Cairn__RewindItemRow),
  5,
  cairn__rewind_item_row__field_descriptors,
  NULL, /* CODE_SIZE */
  1,  cairn__rewind_item_row__number_ranges,
  (ProtobufCMessageInit) cairn__rewind_item_row__init,
  NULL,NULL,NULL    /* reserved[123] */
};
static const ProtobufCFieldDescriptor cairn__rewind_change__field_descriptors[3] =
{
  {
    NULL, /* CODE_SIZE */
    1,
    PROTOBUF_C_LABEL_OPTIONAL,
    PROTOBUF_C_TYPE_MESSAGE,
    offsetof(Cairn__RewindChange, step_case),
    offsetof(Cairn__RewindChange, begin),
    &cairn__begin_rewind__descriptor,
    NULL,
    0 | PROTOBUF_C_FIELD_FLAG_ONEOF,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
  {
    NULL, /* CODE_SIZE */
    2,
    PROTOBUF_C_LABEL_OPTIONAL,
    PROTOBUF_C_TYPE_MESSAGE,
    offsetof(Cairn__RewindChange, step_case),
    offsetof(Cairn__RewindChange, confirm),
    &cairn__rewind_reference__descriptor,
    NULL,
    0 | PROTOBUF_C_FIELD_FLAG_ONEOF,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
  {
    NULL, /* CODE_SIZE */
    3,
    PROTOBUF_C_LABEL_OPTIONAL,
    PROTOBUF_C_TYPE_MESSAGE,
    offsetof(Cairn__RewindChange, step_case),
    offsetof(Cairn__RewindChange, cancel),
    &cairn__rewind_reference__descriptor,
    NULL,
    0 | PROTOBUF_C_FIELD_FLAG_ONEOF,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
};
static const ProtobufCIntRange cairn__rewind_change__number_ranges[1 + 1] =
{
  { 1, 0 },
  { 0, 3 }
};
const ProtobufCMessageDescriptor cairn__rewind_change__descriptor =
{
  PROTOBUF_C__MESSAGE_DESCRIPTOR_MAGIC,
  NULL,NULL,NULL,NULL, /* CODE_SIZE */
  sizeof(Cairn__RewindChange),
  3,
  cairn__rewind_change__field_descriptors,
  NULL, /* CODE_SIZE */
  1,  cairn__rewind_change__number_ranges,
  (ProtobufCMessageInit) cairn__rewind_change__init,
  NULL,NULL,NULL    /* reserved[123] */
};
static const ProtobufCFieldDescriptor cairn__begin_rewind__field_descriptors[2] =
{
  {
    NULL, /* CODE_SIZE */
    1,
    PROTOBUF_C_LABEL_REQUIRED,
    PROTOBUF_C_TYPE_MESSAGE,
    0,   /* quantifier_offset */
    offsetof(Cairn__BeginRewind, target),
    &cairn__rewind_target__descriptor,
    NULL,
    0,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
  {
    NULL, /* CODE_SIZE */
    2,
    PROTOBUF_C_LABEL_REQUIRED,
    PROTOBUF_C_TYPE_BOOL,
    0,   /* quantifier_offset */
    offsetof(Cairn__BeginRewind, is_confirmed),
    NULL,
    NULL,
    0,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
};
static const ProtobufCIntRange cairn__begin_rewind__number_ranges[1 + 1] =
{
  { 1, 0 },
  { 0, 2 }
};
const ProtobufCMessageDescriptor cairn__begin_rewind__descriptor =
{
  PROTOBUF_C__MESSAGE_DESCRIPTOR_MAGIC,
  NULL,NULL,NULL,NULL, /* CODE_SIZE */
  sizeof(Cairn__BeginRewind),
  2,
  cairn__begin_rewind__field_descriptors,
  NULL, /* CODE_SIZE */
  1,  cairn__begin_rewind__number_ranges,
  (ProtobufCMessageInit) cairn__begin_rewind__init,
  NULL,NULL,NULL    /* reserved[123] */
};
static const ProtobufCFieldDescriptor cairn__rewind_reference__field_descriptors[2] =
{
  {
    NULL, /* CODE_SIZE */
    1,
    PROTOBUF_C_LABEL_REQUIRED,
    PROTOBUF_C_TYPE_UINT64,
    0,   /* quantifier_offset */
    offsetof(Cairn__RewindReference, folder),
    NULL,
    NULL,
    0,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
  {
    NULL, /* CODE_SIZE */
    2,
    PROTOBUF_C_LABEL_REQUIRED,
    PROTOBUF_C_TYPE_UINT64,
    0,   /* quantifier_offset */
    offsetof(Cairn__RewindReference, number),
    NULL,
    NULL,
    0,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
};
static const ProtobufCIntRange cairn__rewind_reference__number_ranges[1 + 1] =
{
  { 1, 0 },
  { 0, 2 }
};
const ProtobufCMessageDescriptor cairn__rewind_reference__descriptor =
{
  PROTOBUF_C__MESSAGE_DESCRIPTOR_MAGIC,
  NULL,NULL,NULL,NULL, /* CODE_SIZE */
  sizeof(Cairn__RewindReference),
  2,
  cairn__rewind_reference__field_descriptors,
  NULL, /* CODE_SIZE */
  1,  cairn__rewind_reference__number_ranges,
  (ProtobufCMessageInit) cairn__rewind_reference__init,
  NULL,NULL,NULL    /* reserved[123] */
};
static const ProtobufCFieldDescriptor cairn__rewinds_query__field_descriptors[5] =
{
  {
    NULL, /* CODE_SIZE */
    1,
    PROTOBUF_C_LABEL_REQUIRED,
    PROTOBUF_C_TYPE_UINT64,
    0,   /* quantifier_offset */
    offsetof(Cairn__RewindsQuery, folder),
    NULL,
    NULL,
    0,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
  {
    NULL, /* CODE_SIZE */
    2,
    PROTOBUF_C_LABEL_OPTIONAL,
    PROTOBUF_C_TYPE_UINT64,
    offsetof(Cairn__RewindsQuery, has_number),
    offsetof(Cairn__RewindsQuery, number),
    NULL,
    NULL,
    0,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
  {
    NULL, /* CODE_SIZE */
    3,
    PROTOBUF_C_LABEL_OPTIONAL,
    PROTOBUF_C_TYPE_UINT32,
    offsetof(Cairn__RewindsQuery, has_count_max),
    offsetof(Cairn__RewindsQuery, count_max),
    NULL,
    NULL,
    0,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
  {
    NULL, /* CODE_SIZE */
    4,
    PROTOBUF_C_LABEL_OPTIONAL,
    PROTOBUF_C_TYPE_UINT64,
    offsetof(Cairn__RewindsQuery, has_after),
    offsetof(Cairn__RewindsQuery, after),
    NULL,
    NULL,
    0,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
  {
    NULL, /* CODE_SIZE */
    5,
    PROTOBUF_C_LABEL_OPTIONAL,
    PROTOBUF_C_TYPE_BOOL,
    offsetof(Cairn__RewindsQuery, has_only_skipped),
    offsetof(Cairn__RewindsQuery, only_skipped),
    NULL,
    NULL,
    0,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
};
static const ProtobufCIntRange cairn__rewinds_query__number_ranges[1 + 1] =
{
  { 1, 0 },
  { 0, 5 }
};
const ProtobufCMessageDescriptor cairn__rewinds_query__descriptor =
{
  PROTOBUF_C__MESSAGE_DESCRIPTOR_MAGIC,
  NULL,NULL,NULL,NULL, /* CODE_SIZE */
  sizeof(Cairn__RewindsQuery),
  5,
  cairn__rewinds_query__field_descriptors,
  NULL, /* CODE_SIZE */
  1,  cairn__rewinds_query__number_ranges,
  (ProtobufCMessageInit) cairn__rewinds_query__init,
  NULL,NULL,NULL    /* reserved[123] */
};
static const ProtobufCFieldDescriptor cairn__rewinds_answer__field_descriptors[4] =
{
  {
    NULL, /* CODE_SIZE */
    1,
    PROTOBUF_C_LABEL_REQUIRED,
    PROTOBUF_C_TYPE_FIXED64,
    0,   /* quantifier_offset */
    offsetof(Cairn__RewindsAnswer, earliest),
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
    offsetof(Cairn__RewindsAnswer, n_rewinds),
    offsetof(Cairn__RewindsAnswer, rewinds),
    &cairn__rewind_row__descriptor,
    NULL,
    0,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
  {
    NULL, /* CODE_SIZE */
    3,
    PROTOBUF_C_LABEL_REPEATED,
    PROTOBUF_C_TYPE_MESSAGE,
    offsetof(Cairn__RewindsAnswer, n_items),
    offsetof(Cairn__RewindsAnswer, items),
    &cairn__rewind_item_info__descriptor,
    NULL,
    0,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
  {
    NULL, /* CODE_SIZE */
    4,
    PROTOBUF_C_LABEL_OPTIONAL,
    PROTOBUF_C_TYPE_UINT64,
    offsetof(Cairn__RewindsAnswer, has_cursor),
    offsetof(Cairn__RewindsAnswer, cursor),
    NULL,
    NULL,
    0,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
};
static const ProtobufCIntRange cairn__rewinds_answer__number_ranges[1 + 1] =
{
  { 1, 0 },
  { 0, 4 }
};
const ProtobufCMessageDescriptor cairn__rewinds_answer__descriptor =
{
  PROTOBUF_C__MESSAGE_DESCRIPTOR_MAGIC,
  NULL,NULL,NULL,NULL, /* CODE_SIZE */
  sizeof(Cairn__RewindsAnswer),
  4,
  cairn__rewinds_answer__field_descriptors,
  NULL, /* CODE_SIZE */
  1,  cairn__rewinds_answer__number_ranges,
  (ProtobufCMessageInit) cairn__rewinds_answer__init,
  NULL,NULL,NULL    /* reserved[123] */
};
static const ProtobufCFieldDescriptor cairn__rewind_item_info__field_descriptors[2] =
{
  {
    NULL, /* CODE_SIZE */
    1,
    PROTOBUF_C_LABEL_REQUIRED,
    PROTOBUF_C_TYPE_MESSAGE,
    0,   /* quantifier_offset */
    offsetof(Cairn__RewindItemInfo, row),
    &cairn__rewind_item_row__descriptor,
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
    offsetof(Cairn__RewindItemInfo, path),
    NULL,
    NULL,
    0,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
};
static const ProtobufCIntRange cairn__rewind_item_info__number_ranges[1 + 1] =
{
  { 1, 0 },
  { 0, 2 }
};
const ProtobufCMessageDescriptor cairn__rewind_item_info__descriptor =
{
  PROTOBUF_C__MESSAGE_DESCRIPTOR_MAGIC,
  NULL,NULL,NULL,NULL, /* CODE_SIZE */
  sizeof(Cairn__RewindItemInfo),
  2,
  cairn__rewind_item_info__field_descriptors,
  NULL, /* CODE_SIZE */
  1,  cairn__rewind_item_info__number_ranges,
  (ProtobufCMessageInit) cairn__rewind_item_info__init,
  NULL,NULL,NULL    /* reserved[123] */
};
static const ProtobufCFieldDescriptor cairn__recent_changes_row__field_descriptors[1] =
{
  {
    NULL, /* CODE_SIZE */
    1,
    PROTOBUF_C_LABEL_REPEATED,
    PROTOBUF_C_TYPE_MESSAGE,
    offsetof(Cairn__RecentChangesRow, n_periods),
    offsetof(Cairn__RecentChangesRow, periods),
    &cairn__change_period__descriptor,
    NULL,
    0,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
};
static const ProtobufCIntRange cairn__recent_changes_row__number_ranges[1 + 1] =
{
  { 1, 0 },
  { 0, 1 }
};
const ProtobufCMessageDescriptor cairn__recent_changes_row__descriptor =
{
  PROTOBUF_C__MESSAGE_DESCRIPTOR_MAGIC,
  NULL,NULL,NULL,NULL, /* CODE_SIZE */
  sizeof(Cairn__RecentChangesRow),
  1,
  cairn__recent_changes_row__field_descriptors,
  NULL, /* CODE_SIZE */
  1,  cairn__recent_changes_row__number_ranges,
  (ProtobufCMessageInit) cairn__recent_changes_row__init,
  NULL,NULL,NULL    /* reserved[123] */
};
static const ProtobufCFieldDescriptor cairn__change_period__field_descriptors[4] =
{
  {
    NULL, /* CODE_SIZE */
    1,
    PROTOBUF_C_LABEL_REQUIRED,
    PROTOBUF_C_TYPE_FIXED64,
    0,   /* quantifier_offset */
    offsetof(Cairn__ChangePeriod, start),
    NULL,
    NULL,
    0,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
  {
    NULL, /* CODE_SIZE */
    2,
    PROTOBUF_C_LABEL_REQUIRED,
    PROTOBUF_C_TYPE_UINT64,
    0,   /* quantifier_offset */
    offsetof(Cairn__ChangePeriod, sequence),
    NULL,
    NULL,
    0,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
  {
    NULL, /* CODE_SIZE */
    3,
    PROTOBUF_C_LABEL_REQUIRED,
    PROTOBUF_C_TYPE_FIXED64,
    0,   /* quantifier_offset */
    offsetof(Cairn__ChangePeriod, quiet),
    NULL,
    NULL,
    0,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
  {
    NULL, /* CODE_SIZE */
    4,
    PROTOBUF_C_LABEL_REQUIRED,
    PROTOBUF_C_TYPE_UINT64,
    0,   /* quantifier_offset */
    offsetof(Cairn__ChangePeriod, count),
    NULL,
    NULL,
    0,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
};
static const ProtobufCIntRange cairn__change_period__number_ranges[1 + 1] =
{
  { 1, 0 },
  { 0, 4 }
};
const ProtobufCMessageDescriptor cairn__change_period__descriptor =
{
  PROTOBUF_C__MESSAGE_DESCRIPTOR_MAGIC,
  NULL,NULL,NULL,NULL, /* CODE_SIZE */
  sizeof(Cairn__ChangePeriod),
  4,
  cairn__change_period__field_descriptors,
  NULL, /* CODE_SIZE */
  1,  cairn__change_period__number_ranges,
  (ProtobufCMessageInit) cairn__change_period__init,
  NULL,NULL,NULL    /* reserved[123] */
};
static const ProtobufCEnumValue cairn__rewind_phase__enum_values_by_number[9] =
{
  { NULL, NULL, 1 }, /* CODE_SIZE */
  { NULL, NULL, 2 }, /* CODE_SIZE */
  { NULL, NULL, 3 }, /* CODE_SIZE */
  { NULL, NULL, 4 }, /* CODE_SIZE */
  { NULL, NULL, 5 }, /* CODE_SIZE */
  { NULL, NULL, 6 }, /* CODE_SIZE */
  { NULL, NULL, 7 }, /* CODE_SIZE */
  { NULL, NULL, 8 }, /* CODE_SIZE */
  { NULL, NULL, 9 }, /* CODE_SIZE */
};
static const ProtobufCIntRange cairn__rewind_phase__value_ranges[] = {
{1, 0},{0, 9}
};
const ProtobufCEnumDescriptor cairn__rewind_phase__descriptor =
{
  PROTOBUF_C__ENUM_DESCRIPTOR_MAGIC,
  NULL,NULL,NULL,NULL, /* CODE_SIZE */
  9,
  cairn__rewind_phase__enum_values_by_number,
  0, NULL, /* CODE_SIZE */
  1,
  cairn__rewind_phase__value_ranges,
  NULL,NULL,NULL,NULL   /* reserved[1234] */
};
static const ProtobufCEnumValue cairn__rewind_action__enum_values_by_number[5] =
{
  { NULL, NULL, 1 }, /* CODE_SIZE */
  { NULL, NULL, 2 }, /* CODE_SIZE */
  { NULL, NULL, 3 }, /* CODE_SIZE */
  { NULL, NULL, 4 }, /* CODE_SIZE */
  { NULL, NULL, 5 }, /* CODE_SIZE */
};
static const ProtobufCIntRange cairn__rewind_action__value_ranges[] = {
{1, 0},{0, 5}
};
const ProtobufCEnumDescriptor cairn__rewind_action__descriptor =
{
  PROTOBUF_C__ENUM_DESCRIPTOR_MAGIC,
  NULL,NULL,NULL,NULL, /* CODE_SIZE */
  5,
  cairn__rewind_action__enum_values_by_number,
  0, NULL, /* CODE_SIZE */
  1,
  cairn__rewind_action__value_ranges,
  NULL,NULL,NULL,NULL   /* reserved[1234] */
};
static const ProtobufCEnumValue cairn__rewind_skip_reason__enum_values_by_number[9] =
{
  { NULL, NULL, 1 }, /* CODE_SIZE */
  { NULL, NULL, 2 }, /* CODE_SIZE */
  { NULL, NULL, 3 }, /* CODE_SIZE */
  { NULL, NULL, 4 }, /* CODE_SIZE */
  { NULL, NULL, 5 }, /* CODE_SIZE */
  { NULL, NULL, 6 }, /* CODE_SIZE */
  { NULL, NULL, 7 }, /* CODE_SIZE */
  { NULL, NULL, 8 }, /* CODE_SIZE */
  { NULL, NULL, 9 }, /* CODE_SIZE */
};
static const ProtobufCIntRange cairn__rewind_skip_reason__value_ranges[] = {
{1, 0},{0, 9}
};
const ProtobufCEnumDescriptor cairn__rewind_skip_reason__descriptor =
{
  PROTOBUF_C__ENUM_DESCRIPTOR_MAGIC,
  NULL,NULL,NULL,NULL, /* CODE_SIZE */
  9,
  cairn__rewind_skip_reason__enum_values_by_number,
  0, NULL, /* CODE_SIZE */
  1,
  cairn__rewind_skip_reason__value_ranges,
  NULL,NULL,NULL,NULL   /* reserved[1234] */
};
