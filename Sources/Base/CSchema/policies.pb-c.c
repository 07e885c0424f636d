/* Made by protoc-c through `make schema`. Change the .proto file instead of this one. */
/* Generated from: policies.proto */

/* Do not generate deprecated warnings for self */
#ifndef PROTOBUF_C__NO_DEPRECATED
#define PROTOBUF_C__NO_DEPRECATED
#endif

#include "policies.pb-c.h"
void   cairn__drive_policy__init
                     (Cairn__DrivePolicy         *message)
{
  static const Cairn__DrivePolicy init_value = CAIRN__DRIVE_POLICY__INIT;
  *message = init_value;
}
void   cairn__policy_rule__init
                     (Cairn__PolicyRule         *message)
{
  static const Cairn__PolicyRule init_value = CAIRN__POLICY_RULE__INIT;
  *message = init_value;
}
void   cairn__set_policy__init
                     (Cairn__SetPolicy         *message)
{
  static const Cairn__SetPolicy init_value = CAIRN__SET_POLICY__INIT;
  *message = init_value;
}
void   cairn__set_retention_times__init
                     (Cairn__SetRetentionTimes         *message)
{
  static const Cairn__SetRetentionTimes init_value = CAIRN__SET_RETENTION_TIMES__INIT;
  *message = init_value;
}
void   cairn__policy_query__init
                     (Cairn__PolicyQuery         *message)
{
  static const Cairn__PolicyQuery init_value = CAIRN__POLICY_QUERY__INIT;
  *message = init_value;
}
void   cairn__policy_answer__init
                     (Cairn__PolicyAnswer         *message)
{
  static const Cairn__PolicyAnswer init_value = CAIRN__POLICY_ANSWER__INIT;
  *message = init_value;
}
static const ProtobufCFieldDescriptor cairn__drive_policy__field_descriptors[1] =
{
  {
    NULL, /* CODE_SIZE */
    1,
    PROTOBUF_C_LABEL_REPEATED,
    PROTOBUF_C_TYPE_MESSAGE,
    offsetof(Cairn__DrivePolicy, n_rules),
    offsetof(Cairn__DrivePolicy, rules),
    &cairn__policy_rule__descriptor,
    NULL,
    0,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
};
static const ProtobufCIntRange cairn__drive_policy__number_ranges[1 + 1] =
{
  { 1, 0 },
  { 0, 1 }
};
const ProtobufCMessageDescriptor cairn__drive_policy__descriptor =
{
  PROTOBUF_C__MESSAGE_DESCRIPTOR_MAGIC,
  NULL,NULL,NULL,NULL, /* CODE_SIZE */
  sizeof(Cairn__DrivePolicy),
  1,
  cairn__drive_policy__field_descriptors,
  NULL, /* CODE_SIZE */
  1,  cairn__drive_policy__number_ranges,
  (ProtobufCMessageInit) cairn__drive_policy__init,
  NULL,NULL,NULL    /* reserved[123] */
};
static const ProtobufCFieldDescriptor cairn__policy_rule__field_descriptors[2] =
{
  {
    NULL, /* CODE_SIZE */
    1,
    PROTOBUF_C_LABEL_REQUIRED,
    PROTOBUF_C_TYPE_ENUM,
    0,   /* quantifier_offset */
    offsetof(Cairn__PolicyRule, kind),
    &cairn__policy_kind__descriptor,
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
    offsetof(Cairn__PolicyRule, limit),
    NULL,
    NULL,
    0,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
};
static const ProtobufCIntRange cairn__policy_rule__number_ranges[1 + 1] =
{
  { 1, 0 },
  { 0, 2 }
};
const ProtobufCMessageDescriptor cairn__policy_rule__descriptor =
{
  PROTOBUF_C__MESSAGE_DESCRIPTOR_MAGIC,
  NULL,NULL,NULL,NULL, /* CODE_SIZE */
  sizeof(Cairn__PolicyRule),
  2,
  cairn__policy_rule__field_descriptors,
  NULL, /* CODE_SIZE */
  1,  cairn__policy_rule__number_ranges,
  (ProtobufCMessageInit) cairn__policy_rule__init,
  NULL,NULL,NULL    /* reserved[123] */
};
static const ProtobufCFieldDescriptor cairn__set_policy__field_descriptors[2] =
{
  {
    NULL, /* CODE_SIZE */
    1,
    PROTOBUF_C_LABEL_REQUIRED,
    PROTOBUF_C_TYPE_ENUM,
    0,   /* quantifier_offset */
    offsetof(Cairn__SetPolicy, kind),
    &cairn__policy_kind__descriptor,
    NULL,
    0,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
  {
    NULL, /* CODE_SIZE */
    2,
    PROTOBUF_C_LABEL_OPTIONAL,
    PROTOBUF_C_TYPE_UINT64,
    offsetof(Cairn__SetPolicy, has_limit),
    offsetof(Cairn__SetPolicy, limit),
    NULL,
    NULL,
    0,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
};
static const ProtobufCIntRange cairn__set_policy__number_ranges[1 + 1] =
{
  { 1, 0 },
  { 0, 2 }
};
const ProtobufCMessageDescriptor cairn__set_policy__descriptor =
{
  PROTOBUF_C__MESSAGE_DESCRIPTOR_MAGIC,
  NULL,NULL,NULL,NULL, /* CODE_SIZE */
  sizeof(Cairn__SetPolicy),
  2,
  cairn__set_policy__field_descriptors,
  NULL, /* CODE_SIZE */
  1,  cairn__set_policy__number_ranges,
  (ProtobufCMessageInit) cairn__set_policy__init,
  NULL,NULL,NULL    /* reserved[123] */
};
static const ProtobufCFieldDescriptor cairn__set_retention_times__field_descriptors[1] =
{
  {
    NULL, /* CODE_SIZE */
    1,
    PROTOBUF_C_LABEL_REQUIRED,
    PROTOBUF_C_TYPE_MESSAGE,
    0,   /* quantifier_offset */
    offsetof(Cairn__SetRetentionTimes, policy),
    &cairn__drive_policy__descriptor,
    NULL,
    0,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
};
static const ProtobufCIntRange cairn__set_retention_times__number_ranges[1 + 1] =
{
  { 1, 0 },
  { 0, 1 }
};
const ProtobufCMessageDescriptor cairn__set_retention_times__descriptor =
{
  PROTOBUF_C__MESSAGE_DESCRIPTOR_MAGIC,
  NULL,NULL,NULL,NULL, /* CODE_SIZE */
  sizeof(Cairn__SetRetentionTimes),
  1,
  cairn__set_retention_times__field_descriptors,
  NULL, /* CODE_SIZE */
  1,  cairn__set_retention_times__number_ranges,
  (ProtobufCMessageInit) cairn__set_retention_times__init,
  NULL,NULL,NULL    /* reserved[123] */
};
static const ProtobufCFieldDescriptor cairn__policy_query__field_descriptors[1] =
{
  {
    NULL, /* CODE_SIZE */
    1,
    PROTOBUF_C_LABEL_REQUIRED,
    PROTOBUF_C_TYPE_UINT64,
    0,   /* quantifier_offset */
    offsetof(Cairn__PolicyQuery, item),
    NULL,
    NULL,
    0,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
};
static const ProtobufCIntRange cairn__policy_query__number_ranges[1 + 1] =
{
  { 1, 0 },
  { 0, 1 }
};
const ProtobufCMessageDescriptor cairn__policy_query__descriptor =
{
  PROTOBUF_C__MESSAGE_DESCRIPTOR_MAGIC,
  NULL,NULL,NULL,NULL, /* CODE_SIZE */
  sizeof(Cairn__PolicyQuery),
  1,
  cairn__policy_query__field_descriptors,
  NULL, /* CODE_SIZE */
  1,  cairn__policy_query__number_ranges,
  (ProtobufCMessageInit) cairn__policy_query__init,
  NULL,NULL,NULL    /* reserved[123] */
};
static const ProtobufCFieldDescriptor cairn__policy_answer__field_descriptors[2] =
{
  {
    NULL, /* CODE_SIZE */
    1,
    PROTOBUF_C_LABEL_REQUIRED,
    PROTOBUF_C_TYPE_MESSAGE,
    0,   /* quantifier_offset */
    offsetof(Cairn__PolicyAnswer, cluster),
    &cairn__drive_policy__descriptor,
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
    offsetof(Cairn__PolicyAnswer, team),
    &cairn__drive_policy__descriptor,
    NULL,
    0,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
};
static const ProtobufCIntRange cairn__policy_answer__number_ranges[1 + 1] =
{
  { 1, 0 },
  { 0, 2 }
};
const ProtobufCMessageDescriptor cairn__policy_answer__descriptor =
{
  PROTOBUF_C__MESSAGE_DESCRIPTOR_MAGIC,
  NULL,NULL,NULL,NULL, /* CODE_SIZE */
  sizeof(Cairn__PolicyAnswer),
  2,
  cairn__policy_answer__field_descriptors,
  NULL, /* CODE_SIZE */
  1,  cairn__policy_answer__number_ranges,
  (ProtobufCMessageInit) cairn__policy_answer__init,
  NULL,NULL,NULL    /* reserved[123] */
};
static const ProtobufCEnumValue cairn__policy_kind__enum_values_by_number[6] =
{
  { NULL, NULL, 1 }, /* CODE_SIZE */
  { NULL, NULL, 2 }, /* CODE_SIZE */
  { NULL, NULL, 3 }, /* CODE_SIZE */
  { NULL, NULL, 4 }, /* CODE_SIZE */
  { NULL, NULL, 5 }, /* CODE_SIZE */
  { NULL, NULL, 6 }, /* CODE_SIZE */
};
static const ProtobufCIntRange cairn__policy_kind__value_ranges[] = {
{1, 0},{0, 6}
};
const ProtobufCEnumDescriptor cairn__policy_kind__descriptor =
{
  PROTOBUF_C__ENUM_DESCRIPTOR_MAGIC,
  NULL,NULL,NULL,NULL, /* CODE_SIZE */
  6,
  cairn__policy_kind__enum_values_by_number,
  0, NULL, /* CODE_SIZE */
  1,
  cairn__policy_kind__value_ranges,
  NULL,NULL,NULL,NULL   /* reserved[1234] */
};
