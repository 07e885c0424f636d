/* Made by protoc-c through `make schema`. Change the .proto file instead of this one. */
/* Generated from: backup.proto */

/* Do not generate deprecated warnings for self */
#ifndef PROTOBUF_C__NO_DEPRECATED
#define PROTOBUF_C__NO_DEPRECATED
#endif

#include "backup.pb-c.h"
void   cairn__exported_state__init
                     (Cairn__ExportedState         *message)
{
  static const Cairn__ExportedState init_value = CAIRN__EXPORTED_STATE__INIT;
  *message = init_value;
}
void   cairn__export_page__init
                     (Cairn__ExportPage         *message)
{
  static const Cairn__ExportPage init_value = CAIRN__EXPORT_PAGE__INIT;
  *message = init_value;
}
void   cairn__exported_page__init
                     (Cairn__ExportedPage         *message)
{
  static const Cairn__ExportedPage init_value = CAIRN__EXPORTED_PAGE__INIT;
  *message = init_value;
}
void   cairn__exported_block__init
                     (Cairn__ExportedBlock         *message)
{
  static const Cairn__ExportedBlock init_value = CAIRN__EXPORTED_BLOCK__INIT;
  *message = init_value;
}
void   cairn__exported_log__init
                     (Cairn__ExportedLog         *message)
{
  static const Cairn__ExportedLog init_value = CAIRN__EXPORTED_LOG__INIT;
  *message = init_value;
}
void   cairn__backup_manifest__init
                     (Cairn__BackupManifest         *message)
{
  static const Cairn__BackupManifest init_value = CAIRN__BACKUP_MANIFEST__INIT;
  *message = init_value;
}
void   cairn__backup_group__init
                     (Cairn__BackupGroup         *message)
{
  static const Cairn__BackupGroup init_value = CAIRN__BACKUP_GROUP__INIT;
  *message = init_value;
}
void   cairn__backup_blob__init
                     (Cairn__BackupBlob         *message)
{
  static const Cairn__BackupBlob init_value = CAIRN__BACKUP_BLOB__INIT;
  *message = init_value;
}
void   cairn__backup_blocks__init
                     (Cairn__BackupBlocks         *message)
{
  static const Cairn__BackupBlocks init_value = CAIRN__BACKUP_BLOCKS__INIT;
  *message = init_value;
}
void   cairn__backup_block__init
                     (Cairn__BackupBlock         *message)
{
  static const Cairn__BackupBlock init_value = CAIRN__BACKUP_BLOCK__INIT;
  *message = init_value;
}
void   cairn__backup_log__init
                     (Cairn__BackupLog         *message)
{
  static const Cairn__BackupLog init_value = CAIRN__BACKUP_LOG__INIT;
  *message = init_value;
}
static const ProtobufCFieldDescriptor cairn__exported_state__field_descriptors[2] =
{
  {
    NULL, /* CODE_SIZE */
    1,
    PROTOBUF_C_LABEL_REQUIRED,
    PROTOBUF_C_TYPE_UINT64,
    0,   /* quantifier_offset */
    offsetof(Cairn__ExportedState, export),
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
    offsetof(Cairn__ExportedState, state),
    &cairn__applied_state__descriptor,
    NULL,
    0,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
};
static const ProtobufCIntRange cairn__exported_state__number_ranges[1 + 1] =
{
  { 1, 0 },
  { 0, 2 }
};
const ProtobufCMessageDescriptor cairn__exported_state__descriptor =
{
  PROTOBUF_C__MESSAGE_DESCRIPTOR_MAGIC,
  NULL,NULL,NULL,NULL, /* CODE_SIZE */
  sizeof(Cairn__ExportedState),
  2,
  cairn__exported_state__field_descriptors,
  NULL, /* CODE_SIZE */
  1,  cairn__exported_state__number_ranges,
  (ProtobufCMessageInit) cairn__exported_state__init,
  NULL,NULL,NULL    /* reserved[123] */
};
static const ProtobufCFieldDescriptor cairn__export_page__field_descriptors[3] =
{
  {
    NULL, /* CODE_SIZE */
    1,
    PROTOBUF_C_LABEL_REQUIRED,
    PROTOBUF_C_TYPE_UINT64,
    0,   /* quantifier_offset */
    offsetof(Cairn__ExportPage, export),
    NULL,
    NULL,
    0,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
  {
    NULL, /* CODE_SIZE */
    2,
    PROTOBUF_C_LABEL_REQUIRED,
    PROTOBUF_C_TYPE_BYTES,
    0,   /* quantifier_offset */
    offsetof(Cairn__ExportPage, after),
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
    offsetof(Cairn__ExportPage, known),
    NULL,
    NULL,
    0,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
};
static const ProtobufCIntRange cairn__export_page__number_ranges[1 + 1] =
{
  { 1, 0 },
  { 0, 3 }
};
const ProtobufCMessageDescriptor cairn__export_page__descriptor =
{
  PROTOBUF_C__MESSAGE_DESCRIPTOR_MAGIC,
  NULL,NULL,NULL,NULL, /* CODE_SIZE */
  sizeof(Cairn__ExportPage),
  3,
  cairn__export_page__field_descriptors,
  NULL, /* CODE_SIZE */
  1,  cairn__export_page__number_ranges,
  (ProtobufCMessageInit) cairn__export_page__init,
  NULL,NULL,NULL    /* reserved[123] */
};
static const ProtobufCFieldDescriptor cairn__exported_page__field_descriptors[3] =
{
  {
    NULL, /* CODE_SIZE */
    1,
    PROTOBUF_C_LABEL_REPEATED,
    PROTOBUF_C_TYPE_MESSAGE,
    offsetof(Cairn__ExportedPage, n_blocks),
    offsetof(Cairn__ExportedPage, blocks),
    &cairn__exported_block__descriptor,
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
    offsetof(Cairn__ExportedPage, is_at_end),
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
    offsetof(Cairn__ExportedPage, digest),
    NULL,
    NULL,
    0,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
};
static const ProtobufCIntRange cairn__exported_page__number_ranges[1 + 1] =
{
  { 1, 0 },
  { 0, 3 }
};
const ProtobufCMessageDescriptor cairn__exported_page__descriptor =
{
  PROTOBUF_C__MESSAGE_DESCRIPTOR_MAGIC,
  NULL,NULL,NULL,NULL, /* CODE_SIZE */
  sizeof(Cairn__ExportedPage),
  3,
  cairn__exported_page__field_descriptors,
  NULL, /* CODE_SIZE */
  1,  cairn__exported_page__number_ranges,
  (ProtobufCMessageInit) cairn__exported_page__init,
  NULL,NULL,NULL    /* reserved[123] */
};
static const ProtobufCFieldDescriptor cairn__exported_block__field_descriptors[4] =
{
  {
    NULL, /* CODE_SIZE */
    1,
    PROTOBUF_C_LABEL_REQUIRED,
    PROTOBUF_C_TYPE_BYTES,
    0,   /* quantifier_offset */
    offsetof(Cairn__ExportedBlock, sum),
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
    offsetof(Cairn__ExportedBlock, byte_count),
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
    offsetof(Cairn__ExportedBlock, key_last),
    NULL,
    NULL,
    0,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
  {
    NULL, /* CODE_SIZE */
    4,
    PROTOBUF_C_LABEL_OPTIONAL,
    PROTOBUF_C_TYPE_BYTES,
    offsetof(Cairn__ExportedBlock, has_body),
    offsetof(Cairn__ExportedBlock, body),
    NULL,
    NULL,
    0,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
};
static const ProtobufCIntRange cairn__exported_block__number_ranges[1 + 1] =
{
  { 1, 0 },
  { 0, 4 }
};
const ProtobufCMessageDescriptor cairn__exported_block__descriptor =
{
  PROTOBUF_C__MESSAGE_DESCRIPTOR_MAGIC,
  NULL,NULL,NULL,NULL, /* CODE_SIZE */
  sizeof(Cairn__ExportedBlock),
  4,
  cairn__exported_block__field_descriptors,
  NULL, /* CODE_SIZE */
  1,  cairn__exported_block__number_ranges,
  (ProtobufCMessageInit) cairn__exported_block__init,
  NULL,NULL,NULL    /* reserved[123] */
};
static const ProtobufCFieldDescriptor cairn__exported_log__field_descriptors[2] =
{
  {
    NULL, /* CODE_SIZE */
    1,
    PROTOBUF_C_LABEL_REPEATED,
    PROTOBUF_C_TYPE_MESSAGE,
    offsetof(Cairn__ExportedLog, n_entries),
    offsetof(Cairn__ExportedLog, entries),
    &cairn__log_entry__descriptor,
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
    offsetof(Cairn__ExportedLog, is_released),
    NULL,
    NULL,
    0,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
};
static const ProtobufCIntRange cairn__exported_log__number_ranges[1 + 1] =
{
  { 1, 0 },
  { 0, 2 }
};
const ProtobufCMessageDescriptor cairn__exported_log__descriptor =
{
  PROTOBUF_C__MESSAGE_DESCRIPTOR_MAGIC,
  NULL,NULL,NULL,NULL, /* CODE_SIZE */
  sizeof(Cairn__ExportedLog),
  2,
  cairn__exported_log__field_descriptors,
  NULL, /* CODE_SIZE */
  1,  cairn__exported_log__number_ranges,
  (ProtobufCMessageInit) cairn__exported_log__init,
  NULL,NULL,NULL    /* reserved[123] */
};
static const ProtobufCFieldDescriptor cairn__backup_manifest__field_descriptors[7] =
{
  {
    NULL, /* CODE_SIZE */
    1,
    PROTOBUF_C_LABEL_REQUIRED,
    PROTOBUF_C_TYPE_UINT32,
    0,   /* quantifier_offset */
    offsetof(Cairn__BackupManifest, version),
    NULL,
    NULL,
    0,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
  {
    NULL, /* CODE_SIZE */
    2,
    PROTOBUF_C_LABEL_REQUIRED,
    PROTOBUF_C_TYPE_BYTES,
    0,   /* quantifier_offset */
    offsetof(Cairn__BackupManifest, cluster),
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
    offsetof(Cairn__BackupManifest, time),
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
    offsetof(Cairn__BackupManifest, made),
    NULL,
    NULL,
    0,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
  {
    NULL, /* CODE_SIZE */
    5,
    PROTOBUF_C_LABEL_REPEATED,
    PROTOBUF_C_TYPE_MESSAGE,
    offsetof(Cairn__BackupManifest, n_groups),
    offsetof(Cairn__BackupManifest, groups),
    &cairn__backup_group__descriptor,
    NULL,
    0,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
  {
    NULL, /* CODE_SIZE */
    6,
    PROTOBUF_C_LABEL_OPTIONAL,
    PROTOBUF_C_TYPE_MESSAGE,
    0,   /* quantifier_offset */
    offsetof(Cairn__BackupManifest, absent),
    &cairn__backup_blob__descriptor,
    NULL,
    0,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
  {
    NULL, /* CODE_SIZE */
    820,
    PROTOBUF_C_LABEL_OPTIONAL,
    PROTOBUF_C_TYPE_UINT32,
    offsetof(Cairn__BackupManifest, has_region),
    offsetof(Cairn__BackupManifest, region),
    NULL,
    NULL,
    0,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
};
static const ProtobufCIntRange cairn__backup_manifest__number_ranges[2 + 1] =
{
  { 1, 0 },
  { 820, 6 },
  { 0, 7 }
};
const ProtobufCMessageDescriptor cairn__backup_manifest__descriptor =
{
  PROTOBUF_C__MESSAGE_DESCRIPTOR_MAGIC,
  NULL,NULL,NULL,NULL, /* CODE_SIZE */
  sizeof(Cairn__BackupManifest),
  7,
  cairn__backup_manifest__field_descriptors,
  NULL, /* CODE_SIZE */
  2,  cairn__backup_manifest__number_ranges,
  (ProtobufCMessageInit) cairn__backup_manifest__init,
  NULL,NULL,NULL    /* reserved[123] */
};
static const ProtobufCFieldDescriptor cairn__backup_group__field_descriptors[9] =
{
  {
    NULL, /* CODE_SIZE */
    1,
    PROTOBUF_C_LABEL_REQUIRED,
    PROTOBUF_C_TYPE_UINT64,
    0,   /* quantifier_offset */
    offsetof(Cairn__BackupGroup, group),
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
    offsetof(Cairn__BackupGroup, state),
    &cairn__applied_state__descriptor,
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
    offsetof(Cairn__BackupGroup, state_byte_count),
    NULL,
    NULL,
    0,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
  {
    NULL, /* CODE_SIZE */
    4,
    PROTOBUF_C_LABEL_REPEATED,
    PROTOBUF_C_TYPE_MESSAGE,
    offsetof(Cairn__BackupGroup, n_lists),
    offsetof(Cairn__BackupGroup, lists),
    &cairn__backup_blob__descriptor,
    NULL,
    0,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
  {
    NULL, /* CODE_SIZE */
    5,
    PROTOBUF_C_LABEL_REPEATED,
    PROTOBUF_C_TYPE_MESSAGE,
    offsetof(Cairn__BackupGroup, n_logs),
    offsetof(Cairn__BackupGroup, logs),
    &cairn__backup_blob__descriptor,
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
    offsetof(Cairn__BackupGroup, through),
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
    offsetof(Cairn__BackupGroup, through_term),
    NULL,
    NULL,
    0,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
  {
    NULL, /* CODE_SIZE */
    8,
    PROTOBUF_C_LABEL_OPTIONAL,
    PROTOBUF_C_TYPE_BYTES,
    offsetof(Cairn__BackupGroup, has_through_sum),
    offsetof(Cairn__BackupGroup, through_sum),
    NULL,
    NULL,
    0,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
  {
    NULL, /* CODE_SIZE */
    9,
    PROTOBUF_C_LABEL_REPEATED,
    PROTOBUF_C_TYPE_MESSAGE,
    offsetof(Cairn__BackupGroup, n_chunks),
    offsetof(Cairn__BackupGroup, chunks),
    &cairn__backup_blob__descriptor,
    NULL,
    0,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
};
static const ProtobufCIntRange cairn__backup_group__number_ranges[1 + 1] =
{
  { 1, 0 },
  { 0, 9 }
};
const ProtobufCMessageDescriptor cairn__backup_group__descriptor =
{
  PROTOBUF_C__MESSAGE_DESCRIPTOR_MAGIC,
  NULL,NULL,NULL,NULL, /* CODE_SIZE */
  sizeof(Cairn__BackupGroup),
  9,
  cairn__backup_group__field_descriptors,
  NULL, /* CODE_SIZE */
  1,  cairn__backup_group__number_ranges,
  (ProtobufCMessageInit) cairn__backup_group__init,
  NULL,NULL,NULL    /* reserved[123] */
};
static const ProtobufCFieldDescriptor cairn__backup_blob__field_descriptors[2] =
{
  {
    NULL, /* CODE_SIZE */
    1,
    PROTOBUF_C_LABEL_REQUIRED,
    PROTOBUF_C_TYPE_BYTES,
    0,   /* quantifier_offset */
    offsetof(Cairn__BackupBlob, sum),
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
    offsetof(Cairn__BackupBlob, byte_count),
    NULL,
    NULL,
    0,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
};
static const ProtobufCIntRange cairn__backup_blob__number_ranges[1 + 1] =
{
  { 1, 0 },
  { 0, 2 }
};
const ProtobufCMessageDescriptor cairn__backup_blob__descriptor =
{
  PROTOBUF_C__MESSAGE_DESCRIPTOR_MAGIC,
  NULL,NULL,NULL,NULL, /* CODE_SIZE */
  sizeof(Cairn__BackupBlob),
  2,
  cairn__backup_blob__field_descriptors,
  NULL, /* CODE_SIZE */
  1,  cairn__backup_blob__number_ranges,
  (ProtobufCMessageInit) cairn__backup_blob__init,
  NULL,NULL,NULL    /* reserved[123] */
};
static const ProtobufCFieldDescriptor cairn__backup_blocks__field_descriptors[1] =
{
  {
    NULL, /* CODE_SIZE */
    1,
    PROTOBUF_C_LABEL_REPEATED,
    PROTOBUF_C_TYPE_MESSAGE,
    offsetof(Cairn__BackupBlocks, n_blocks),
    offsetof(Cairn__BackupBlocks, blocks),
    &cairn__backup_block__descriptor,
    NULL,
    0,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
};
static const ProtobufCIntRange cairn__backup_blocks__number_ranges[1 + 1] =
{
  { 1, 0 },
  { 0, 1 }
};
const ProtobufCMessageDescriptor cairn__backup_blocks__descriptor =
{
  PROTOBUF_C__MESSAGE_DESCRIPTOR_MAGIC,
  NULL,NULL,NULL,NULL, /* CODE_SIZE */
  sizeof(Cairn__BackupBlocks),
  1,
  cairn__backup_blocks__field_descriptors,
  NULL, /* CODE_SIZE */
  1,  cairn__backup_blocks__number_ranges,
  (ProtobufCMessageInit) cairn__backup_blocks__init,
  NULL,NULL,NULL    /* reserved[123] */
};
static const ProtobufCFieldDescriptor cairn__backup_block__field_descriptors[3] =
{
  {
    NULL, /* CODE_SIZE */
    1,
    PROTOBUF_C_LABEL_REQUIRED,
    PROTOBUF_C_TYPE_BYTES,
    0,   /* quantifier_offset */
    offsetof(Cairn__BackupBlock, sum),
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
    offsetof(Cairn__BackupBlock, byte_count),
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
    offsetof(Cairn__BackupBlock, key_last),
    NULL,
    NULL,
    0,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
};
static const ProtobufCIntRange cairn__backup_block__number_ranges[1 + 1] =
{
  { 1, 0 },
  { 0, 3 }
};
const ProtobufCMessageDescriptor cairn__backup_block__descriptor =
{
  PROTOBUF_C__MESSAGE_DESCRIPTOR_MAGIC,
  NULL,NULL,NULL,NULL, /* CODE_SIZE */
  sizeof(Cairn__BackupBlock),
  3,
  cairn__backup_block__field_descriptors,
  NULL, /* CODE_SIZE */
  1,  cairn__backup_block__number_ranges,
  (ProtobufCMessageInit) cairn__backup_block__init,
  NULL,NULL,NULL    /* reserved[123] */
};
static const ProtobufCFieldDescriptor cairn__backup_log__field_descriptors[3] =
{
  {
    NULL, /* CODE_SIZE */
    1,
    PROTOBUF_C_LABEL_REQUIRED,
    PROTOBUF_C_TYPE_UINT64,
    0,   /* quantifier_offset */
    offsetof(Cairn__BackupLog, group),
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
    offsetof(Cairn__BackupLog, first),
    NULL,
    NULL,
    0,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
  {
    NULL, /* CODE_SIZE */
    3,
    PROTOBUF_C_LABEL_REPEATED,
    PROTOBUF_C_TYPE_MESSAGE,
    offsetof(Cairn__BackupLog, n_entries),
    offsetof(Cairn__BackupLog, entries),
    &cairn__log_entry__descriptor,
    NULL,
    0,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
};
static const ProtobufCIntRange cairn__backup_log__number_ranges[1 + 1] =
{
  { 1, 0 },
  { 0, 3 }
};
const ProtobufCMessageDescriptor cairn__backup_log__descriptor =
{
  PROTOBUF_C__MESSAGE_DESCRIPTOR_MAGIC,
  NULL,NULL,NULL,NULL, /* CODE_SIZE */
  sizeof(Cairn__BackupLog),
  3,
  cairn__backup_log__field_descriptors,
  NULL, /* CODE_SIZE */
  1,  cairn__backup_log__number_ranges,
  (ProtobufCMessageInit) cairn__backup_log__init,
  NULL,NULL,NULL    /* reserved[123] */
};
