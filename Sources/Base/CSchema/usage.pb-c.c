/* Made by protoc-c through `make schema`. Change the .proto file instead of this one. */
/* Generated from: usage.proto */

/* Do not generate deprecated warnings for self */
#ifndef PROTOBUF_C__NO_DEPRECATED
#define PROTOBUF_C__NO_DEPRECATED
#endif

#include "usage.pb-c.h"
void   cairn__usage_row__init
                     (Cairn__UsageRow         *message)
{
  static const Cairn__UsageRow init_value = CAIRN__USAGE_ROW__INIT;
  *message = init_value;
}
void   cairn__account_usage__init
                     (Cairn__AccountUsage         *message)
{
  static const Cairn__AccountUsage init_value = CAIRN__ACCOUNT_USAGE__INIT;
  *message = init_value;
}
void   cairn__cluster_usage_row__init
                     (Cairn__ClusterUsageRow         *message)
{
  static const Cairn__ClusterUsageRow init_value = CAIRN__CLUSTER_USAGE_ROW__INIT;
  *message = init_value;
}
void   cairn__disk_usage__init
                     (Cairn__DiskUsage         *message)
{
  static const Cairn__DiskUsage init_value = CAIRN__DISK_USAGE__INIT;
  *message = init_value;
}
void   cairn__record_usage__init
                     (Cairn__RecordUsage         *message)
{
  static const Cairn__RecordUsage init_value = CAIRN__RECORD_USAGE__INIT;
  *message = init_value;
}
void   cairn__record_sizes__init
                     (Cairn__RecordSizes         *message)
{
  static const Cairn__RecordSizes init_value = CAIRN__RECORD_SIZES__INIT;
  *message = init_value;
}
void   cairn__add_downloads__init
                     (Cairn__AddDownloads         *message)
{
  static const Cairn__AddDownloads init_value = CAIRN__ADD_DOWNLOADS__INIT;
  *message = init_value;
}
void   cairn__usage_query__init
                     (Cairn__UsageQuery         *message)
{
  static const Cairn__UsageQuery init_value = CAIRN__USAGE_QUERY__INIT;
  *message = init_value;
}
void   cairn__usage_answer__init
                     (Cairn__UsageAnswer         *message)
{
  static const Cairn__UsageAnswer init_value = CAIRN__USAGE_ANSWER__INIT;
  *message = init_value;
}
void   cairn__cluster_usage_query__init
                     (Cairn__ClusterUsageQuery         *message)
{
  static const Cairn__ClusterUsageQuery init_value = CAIRN__CLUSTER_USAGE_QUERY__INIT;
  *message = init_value;
}
void   cairn__cluster_usage_answer__init
                     (Cairn__ClusterUsageAnswer         *message)
{
  static const Cairn__ClusterUsageAnswer init_value = CAIRN__CLUSTER_USAGE_ANSWER__INIT;
  *message = init_value;
}
static const ProtobufCFieldDescriptor cairn__usage_row__field_descriptors[4] =
{
  {
    NULL, /* CODE_SIZE */
    1,
    PROTOBUF_C_LABEL_REQUIRED,
    PROTOBUF_C_TYPE_UINT64,
    0,   /* quantifier_offset */
    offsetof(Cairn__UsageRow, byte_count),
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
    offsetof(Cairn__UsageRow, item_count),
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
    offsetof(Cairn__UsageRow, served_byte_count),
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
    offsetof(Cairn__UsageRow, downloaded_byte_count),
    NULL,
    NULL,
    0,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
};
static const ProtobufCIntRange cairn__usage_row__number_ranges[1 + 1] =
{
  { 1, 0 },
  { 0, 4 }
};
const ProtobufCMessageDescriptor cairn__usage_row__descriptor =
{
  PROTOBUF_C__MESSAGE_DESCRIPTOR_MAGIC,
  NULL,NULL,NULL,NULL, /* CODE_SIZE */
  sizeof(Cairn__UsageRow),
  4,
  cairn__usage_row__field_descriptors,
  NULL, /* CODE_SIZE */
  1,  cairn__usage_row__number_ranges,
  (ProtobufCMessageInit) cairn__usage_row__init,
  NULL,NULL,NULL    /* reserved[123] */
};
static const ProtobufCFieldDescriptor cairn__account_usage__field_descriptors[2] =
{
  {
    NULL, /* CODE_SIZE */
    1,
    PROTOBUF_C_LABEL_REQUIRED,
    PROTOBUF_C_TYPE_UINT64,
    0,   /* quantifier_offset */
    offsetof(Cairn__AccountUsage, account),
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
    offsetof(Cairn__AccountUsage, row),
    &cairn__usage_row__descriptor,
    NULL,
    0,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
};
static const ProtobufCIntRange cairn__account_usage__number_ranges[1 + 1] =
{
  { 1, 0 },
  { 0, 2 }
};
const ProtobufCMessageDescriptor cairn__account_usage__descriptor =
{
  PROTOBUF_C__MESSAGE_DESCRIPTOR_MAGIC,
  NULL,NULL,NULL,NULL, /* CODE_SIZE */
  sizeof(Cairn__AccountUsage),
  2,
  cairn__account_usage__field_descriptors,
  NULL, /* CODE_SIZE */
  1,  cairn__account_usage__number_ranges,
  (ProtobufCMessageInit) cairn__account_usage__init,
  NULL,NULL,NULL    /* reserved[123] */
};
static const ProtobufCFieldDescriptor cairn__cluster_usage_row__field_descriptors[4] =
{
  {
    NULL, /* CODE_SIZE */
    1,
    PROTOBUF_C_LABEL_REQUIRED,
    PROTOBUF_C_TYPE_UINT32,
    0,   /* quantifier_offset */
    offsetof(Cairn__ClusterUsageRow, day),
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
    offsetof(Cairn__ClusterUsageRow, measured),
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
    offsetof(Cairn__ClusterUsageRow, byte_count),
    NULL,
    NULL,
    0,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
  {
    NULL, /* CODE_SIZE */
    4,
    PROTOBUF_C_LABEL_OPTIONAL,
    PROTOBUF_C_TYPE_MESSAGE,
    0,   /* quantifier_offset */
    offsetof(Cairn__ClusterUsageRow, disks),
    &cairn__disk_usage__descriptor,
    NULL,
    0,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
};
static const ProtobufCIntRange cairn__cluster_usage_row__number_ranges[1 + 1] =
{
  { 1, 0 },
  { 0, 4 }
};
const ProtobufCMessageDescriptor cairn__cluster_usage_row__descriptor =
{
  PROTOBUF_C__MESSAGE_DESCRIPTOR_MAGIC,
  NULL,NULL,NULL,NULL, /* CODE_SIZE */
  sizeof(Cairn__ClusterUsageRow),
  4,
  cairn__cluster_usage_row__field_descriptors,
  NULL, /* CODE_SIZE */
  1,  cairn__cluster_usage_row__number_ranges,
  (ProtobufCMessageInit) cairn__cluster_usage_row__init,
  NULL,NULL,NULL    /* reserved[123] */
};
static const ProtobufCFieldDescriptor cairn__disk_usage__field_descriptors[2] =
{
  {
    NULL, /* CODE_SIZE */
    1,
    PROTOBUF_C_LABEL_REQUIRED,
    PROTOBUF_C_TYPE_UINT64,
    0,   /* quantifier_offset */
    offsetof(Cairn__DiskUsage, byte_count),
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
    offsetof(Cairn__DiskUsage, capacity),
    NULL,
    NULL,
    0,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
};
static const ProtobufCIntRange cairn__disk_usage__number_ranges[1 + 1] =
{
  { 1, 0 },
  { 0, 2 }
};
const ProtobufCMessageDescriptor cairn__disk_usage__descriptor =
{
  PROTOBUF_C__MESSAGE_DESCRIPTOR_MAGIC,
  NULL,NULL,NULL,NULL, /* CODE_SIZE */
  sizeof(Cairn__DiskUsage),
  2,
  cairn__disk_usage__field_descriptors,
  NULL, /* CODE_SIZE */
  1,  cairn__disk_usage__number_ranges,
  (ProtobufCMessageInit) cairn__disk_usage__init,
  NULL,NULL,NULL    /* reserved[123] */
};
static const ProtobufCFieldDescriptor cairn__record_usage__field_descriptors[3] =
{
  {
    NULL, /* CODE_SIZE */
    1,
    PROTOBUF_C_LABEL_OPTIONAL,
    PROTOBUF_C_TYPE_MESSAGE,
    offsetof(Cairn__RecordUsage, step_case),
    offsetof(Cairn__RecordUsage, sizes),
    &cairn__record_sizes__descriptor,
    NULL,
    0 | PROTOBUF_C_FIELD_FLAG_ONEOF,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
  {
    NULL, /* CODE_SIZE */
    2,
    PROTOBUF_C_LABEL_OPTIONAL,
    PROTOBUF_C_TYPE_MESSAGE,
    offsetof(Cairn__RecordUsage, step_case),
    offsetof(Cairn__RecordUsage, downloads),
    &cairn__add_downloads__descriptor,
    NULL,
    0 | PROTOBUF_C_FIELD_FLAG_ONEOF,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
  {
    NULL, /* CODE_SIZE */
    3,
    PROTOBUF_C_LABEL_OPTIONAL,
    PROTOBUF_C_TYPE_MESSAGE,
    offsetof(Cairn__RecordUsage, step_case),
    offsetof(Cairn__RecordUsage, cluster),
    &cairn__cluster_usage_row__descriptor,
    NULL,
    0 | PROTOBUF_C_FIELD_FLAG_ONEOF,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
};
static const ProtobufCIntRange cairn__record_usage__number_ranges[1 + 1] =
{
  { 1, 0 },
  { 0, 3 }
};
const ProtobufCMessageDescriptor cairn__record_usage__descriptor =
{
  PROTOBUF_C__MESSAGE_DESCRIPTOR_MAGIC,
  NULL,NULL,NULL,NULL, /* CODE_SIZE */
  sizeof(Cairn__RecordUsage),
  3,
  cairn__record_usage__field_descriptors,
  NULL, /* CODE_SIZE */
  1,  cairn__record_usage__number_ranges,
  (ProtobufCMessageInit) cairn__record_usage__init,
  NULL,NULL,NULL    /* reserved[123] */
};
static const ProtobufCFieldDescriptor cairn__record_sizes__field_descriptors[2] =
{
  {
    NULL, /* CODE_SIZE */
    1,
    PROTOBUF_C_LABEL_REQUIRED,
    PROTOBUF_C_TYPE_UINT32,
    0,   /* quantifier_offset */
    offsetof(Cairn__RecordSizes, day),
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
    offsetof(Cairn__RecordSizes, n_accounts),
    offsetof(Cairn__RecordSizes, accounts),
    &cairn__account_usage__descriptor,
    NULL,
    0,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
};
static const ProtobufCIntRange cairn__record_sizes__number_ranges[1 + 1] =
{
  { 1, 0 },
  { 0, 2 }
};
const ProtobufCMessageDescriptor cairn__record_sizes__descriptor =
{
  PROTOBUF_C__MESSAGE_DESCRIPTOR_MAGIC,
  NULL,NULL,NULL,NULL, /* CODE_SIZE */
  sizeof(Cairn__RecordSizes),
  2,
  cairn__record_sizes__field_descriptors,
  NULL, /* CODE_SIZE */
  1,  cairn__record_sizes__number_ranges,
  (ProtobufCMessageInit) cairn__record_sizes__init,
  NULL,NULL,NULL    /* reserved[123] */
};
static const ProtobufCFieldDescriptor cairn__add_downloads__field_descriptors[1] =
{
  {
    NULL, /* CODE_SIZE */
    1,
    PROTOBUF_C_LABEL_REPEATED,
    PROTOBUF_C_TYPE_MESSAGE,
    offsetof(Cairn__AddDownloads, n_accounts),
    offsetof(Cairn__AddDownloads, accounts),
    &cairn__account_usage__descriptor,
    NULL,
    0,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
};
static const ProtobufCIntRange cairn__add_downloads__number_ranges[1 + 1] =
{
  { 1, 0 },
  { 0, 1 }
};
const ProtobufCMessageDescriptor cairn__add_downloads__descriptor =
{
  PROTOBUF_C__MESSAGE_DESCRIPTOR_MAGIC,
  NULL,NULL,NULL,NULL, /* CODE_SIZE */
  sizeof(Cairn__AddDownloads),
  1,
  cairn__add_downloads__field_descriptors,
  NULL, /* CODE_SIZE */
  1,  cairn__add_downloads__number_ranges,
  (ProtobufCMessageInit) cairn__add_downloads__init,
  NULL,NULL,NULL    /* reserved[123] */
};
static const ProtobufCFieldDescriptor cairn__usage_query__field_descriptors[2] =
{
  {
    NULL, /* CODE_SIZE */
    1,
    PROTOBUF_C_LABEL_REQUIRED,
    PROTOBUF_C_TYPE_UINT32,
    0,   /* quantifier_offset */
    offsetof(Cairn__UsageQuery, day),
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
    offsetof(Cairn__UsageQuery, after),
    NULL,
    NULL,
    0,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
};
static const ProtobufCIntRange cairn__usage_query__number_ranges[1 + 1] =
{
  { 1, 0 },
  { 0, 2 }
};
const ProtobufCMessageDescriptor cairn__usage_query__descriptor =
{
  PROTOBUF_C__MESSAGE_DESCRIPTOR_MAGIC,
  NULL,NULL,NULL,NULL, /* CODE_SIZE */
  sizeof(Cairn__UsageQuery),
  2,
  cairn__usage_query__field_descriptors,
  NULL, /* CODE_SIZE */
  1,  cairn__usage_query__number_ranges,
  (ProtobufCMessageInit) cairn__usage_query__init,
  NULL,NULL,NULL    /* reserved[123] */
};
static const ProtobufCFieldDescriptor cairn__usage_answer__field_descriptors[2] =
{
  {
    NULL, /* CODE_SIZE */
    1,
    PROTOBUF_C_LABEL_REPEATED,
    PROTOBUF_C_TYPE_MESSAGE,
    offsetof(Cairn__UsageAnswer, n_accounts),
    offsetof(Cairn__UsageAnswer, accounts),
    &cairn__account_usage__descriptor,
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
    offsetof(Cairn__UsageAnswer, has_more),
    NULL,
    NULL,
    0,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
};
static const ProtobufCIntRange cairn__usage_answer__number_ranges[1 + 1] =
{
  { 1, 0 },
  { 0, 2 }
};
const ProtobufCMessageDescriptor cairn__usage_answer__descriptor =
{
  PROTOBUF_C__MESSAGE_DESCRIPTOR_MAGIC,
  NULL,NULL,NULL,NULL, /* CODE_SIZE */
  sizeof(Cairn__UsageAnswer),
  2,
  cairn__usage_answer__field_descriptors,
  NULL, /* CODE_SIZE */
  1,  cairn__usage_answer__number_ranges,
  (ProtobufCMessageInit) cairn__usage_answer__init,
  NULL,NULL,NULL    /* reserved[123] */
};
static const ProtobufCFieldDescriptor cairn__cluster_usage_query__field_descriptors[1] =
{
  {
    NULL, /* CODE_SIZE */
    1,
    PROTOBUF_C_LABEL_REQUIRED,
    PROTOBUF_C_TYPE_UINT32,
    0,   /* quantifier_offset */
    offsetof(Cairn__ClusterUsageQuery, count_max),
    NULL,
    NULL,
    0,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
};
static const ProtobufCIntRange cairn__cluster_usage_query__number_ranges[1 + 1] =
{
  { 1, 0 },
  { 0, 1 }
};
const ProtobufCMessageDescriptor cairn__cluster_usage_query__descriptor =
{
  PROTOBUF_C__MESSAGE_DESCRIPTOR_MAGIC,
  NULL,NULL,NULL,NULL, /* CODE_SIZE */
  sizeof(Cairn__ClusterUsageQuery),
  1,
  cairn__cluster_usage_query__field_descriptors,
  NULL, /* CODE_SIZE */
  1,  cairn__cluster_usage_query__number_ranges,
  (ProtobufCMessageInit) cairn__cluster_usage_query__init,
  NULL,NULL,NULL    /* reserved[123] */
};
static const ProtobufCFieldDescriptor cairn__cluster_usage_answer__field_descriptors[3] =
{
  {
    NULL, /* CODE_SIZE */
    1,
    PROTOBUF_C_LABEL_REPEATED,
    PROTOBUF_C_TYPE_MESSAGE,
    offsetof(Cairn__ClusterUsageAnswer, n_days),
    offsetof(Cairn__ClusterUsageAnswer, days),
    &cairn__cluster_usage_row__descriptor,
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
    offsetof(Cairn__ClusterUsageAnswer, due),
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
    offsetof(Cairn__ClusterUsageAnswer, interval),
    NULL,
    NULL,
    0,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
};
static const ProtobufCIntRange cairn__cluster_usage_answer__number_ranges[1 + 1] =
{
  { 1, 0 },
  { 0, 3 }
};
const ProtobufCMessageDescriptor cairn__cluster_usage_answer__descriptor =
{
  PROTOBUF_C__MESSAGE_DESCRIPTOR_MAGIC,
  NULL,NULL,NULL,NULL, /* CODE_SIZE */
  sizeof(Cairn__ClusterUsageAnswer),
  3,
  cairn__cluster_usage_answer__field_descriptors,
  NULL, /* CODE_SIZE */
  1,  cairn__cluster_usage_answer__number_ranges,
  (ProtobufCMessageInit) cairn__cluster_usage_answer__init,
  NULL,NULL,NULL    /* reserved[123] */
};
