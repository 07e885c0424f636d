/* Made by protoc-c through `make schema`. Change the .proto file instead of this one. */
/* Generated from: alerts.proto */

/* Do not generate deprecated warnings for self */
#ifndef PROTOBUF_C__NO_DEPRECATED
#define PROTOBUF_C__NO_DEPRECATED
#endif

#include "alerts.pb-c.h"
void   cairn__alert__init
                     (Cairn__Alert         *message)
{
  static const Cairn__Alert init_value = CAIRN__ALERT__INIT;
  *message = init_value;
}
void   cairn__alert_tally__init
                     (Cairn__AlertTally         *message)
{
  static const Cairn__AlertTally init_value = CAIRN__ALERT_TALLY__INIT;
  *message = init_value;
}
void   cairn__alert_row__init
                     (Cairn__AlertRow         *message)
{
  static const Cairn__AlertRow init_value = CAIRN__ALERT_ROW__INIT;
  *message = init_value;
}
void   cairn__alert_log_row__init
                     (Cairn__AlertLogRow         *message)
{
  static const Cairn__AlertLogRow init_value = CAIRN__ALERT_LOG_ROW__INIT;
  *message = init_value;
}
void   cairn__suspect_networks_row__init
                     (Cairn__SuspectNetworksRow         *message)
{
  static const Cairn__SuspectNetworksRow init_value = CAIRN__SUSPECT_NETWORKS_ROW__INIT;
  *message = init_value;
}
void   cairn__suspect_network__init
                     (Cairn__SuspectNetwork         *message)
{
  static const Cairn__SuspectNetwork init_value = CAIRN__SUSPECT_NETWORK__INIT;
  *message = init_value;
}
void   cairn__login_failure__init
                     (Cairn__LoginFailure         *message)
{
  static const Cairn__LoginFailure init_value = CAIRN__LOGIN_FAILURE__INIT;
  *message = init_value;
}
void   cairn__change_alerts__init
                     (Cairn__ChangeAlerts         *message)
{
  static const Cairn__ChangeAlerts init_value = CAIRN__CHANGE_ALERTS__INIT;
  *message = init_value;
}
void   cairn__mark_alerts_delivered__init
                     (Cairn__MarkAlertsDelivered         *message)
{
  static const Cairn__MarkAlertsDelivered init_value = CAIRN__MARK_ALERTS_DELIVERED__INIT;
  *message = init_value;
}
void   cairn__alerts_query__init
                     (Cairn__AlertsQuery         *message)
{
  static const Cairn__AlertsQuery init_value = CAIRN__ALERTS_QUERY__INIT;
  *message = init_value;
}
void   cairn__alerts_answer__init
                     (Cairn__AlertsAnswer         *message)
{
  static const Cairn__AlertsAnswer init_value = CAIRN__ALERTS_ANSWER__INIT;
  *message = init_value;
}
void   cairn__contain_account__init
                     (Cairn__ContainAccount         *message)
{
  static const Cairn__ContainAccount init_value = CAIRN__CONTAIN_ACCOUNT__INIT;
  *message = init_value;
}
void   cairn__containment__init
                     (Cairn__Containment         *message)
{
  static const Cairn__Containment init_value = CAIRN__CONTAINMENT__INIT;
  *message = init_value;
}
void   cairn__suspect_period__init
                     (Cairn__SuspectPeriod         *message)
{
  static const Cairn__SuspectPeriod init_value = CAIRN__SUSPECT_PERIOD__INIT;
  *message = init_value;
}
void   cairn__footprint_query__init
                     (Cairn__FootprintQuery         *message)
{
  static const Cairn__FootprintQuery init_value = CAIRN__FOOTPRINT_QUERY__INIT;
  *message = init_value;
}
void   cairn__footprint_answer__init
                     (Cairn__FootprintAnswer         *message)
{
  static const Cairn__FootprintAnswer init_value = CAIRN__FOOTPRINT_ANSWER__INIT;
  *message = init_value;
}
void   cairn__drive_footprint__init
                     (Cairn__DriveFootprint         *message)
{
  static const Cairn__DriveFootprint init_value = CAIRN__DRIVE_FOOTPRINT__INIT;
  *message = init_value;
}
static const ProtobufCFieldDescriptor cairn__alert__field_descriptors[11] =
{
  {
    NULL, /* CODE_SIZE */
    1,
    PROTOBUF_C_LABEL_REQUIRED,
    PROTOBUF_C_TYPE_ENUM,
    0,   /* quantifier_offset */
    offsetof(Cairn__Alert, kind),
    &cairn__alert_kind__descriptor,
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
    offsetof(Cairn__Alert, time),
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
    offsetof(Cairn__Alert, has_account),
    offsetof(Cairn__Alert, account),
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
    offsetof(Cairn__Alert, has_count),
    offsetof(Cairn__Alert, count),
    NULL,
    NULL,
    0,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
  {
    NULL, /* CODE_SIZE */
    5,
    PROTOBUF_C_LABEL_OPTIONAL,
    PROTOBUF_C_TYPE_FIXED64,
    offsetof(Cairn__Alert, has_since),
    offsetof(Cairn__Alert, since),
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
    offsetof(Cairn__Alert, has_item),
    offsetof(Cairn__Alert, item),
    NULL,
    NULL,
    0,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
  {
    NULL, /* CODE_SIZE */
    7,
    PROTOBUF_C_LABEL_OPTIONAL,
    PROTOBUF_C_TYPE_STRING,
    0,   /* quantifier_offset */
    offsetof(Cairn__Alert, name),
    NULL,
    NULL,
    0,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
  {
    NULL, /* CODE_SIZE */
    8,
    PROTOBUF_C_LABEL_OPTIONAL,
    PROTOBUF_C_TYPE_FIXED64,
    offsetof(Cairn__Alert, has_device),
    offsetof(Cairn__Alert, device),
    NULL,
    NULL,
    0,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
  {
    NULL, /* CODE_SIZE */
    9,
    PROTOBUF_C_LABEL_OPTIONAL,
    PROTOBUF_C_TYPE_FIXED64,
    offsetof(Cairn__Alert, has_drive),
    offsetof(Cairn__Alert, drive),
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
    offsetof(Cairn__Alert, has_owner),
    offsetof(Cairn__Alert, owner),
    NULL,
    NULL,
    0,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
  {
    NULL, /* CODE_SIZE */
    11,
    PROTOBUF_C_LABEL_OPTIONAL,
    PROTOBUF_C_TYPE_STRING,
    0,   /* quantifier_offset */
    offsetof(Cairn__Alert, address),
    NULL,
    NULL,
    0,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
};
static const ProtobufCIntRange cairn__alert__number_ranges[1 + 1] =
{
  { 1, 0 },
  { 0, 11 }
};
const ProtobufCMessageDescriptor cairn__alert__descriptor =
{
  PROTOBUF_C__MESSAGE_DESCRIPTOR_MAGIC,
  NULL,NULL,NULL,NULL, /* CODE_SIZE */
  sizeof(Cairn__Alert),
  11,
  cairn__alert__field_descriptors,
  NULL, /* CODE_SIZE */
  1,  cairn__alert__number_ranges,
  (ProtobufCMessageInit) cairn__alert__init,
  NULL,NULL,NULL    /* reserved[123] */
};
static const ProtobufCFieldDescriptor cairn__alert_tally__field_descriptors[5] =
{
  {
    NULL, /* CODE_SIZE */
    1,
    PROTOBUF_C_LABEL_REQUIRED,
    PROTOBUF_C_TYPE_ENUM,
    0,   /* quantifier_offset */
    offsetof(Cairn__AlertTally, kind),
    &cairn__alert_kind__descriptor,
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
    offsetof(Cairn__AlertTally, account),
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
    offsetof(Cairn__AlertTally, since),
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
    offsetof(Cairn__AlertTally, count),
    NULL,
    NULL,
    0,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
  {
    NULL, /* CODE_SIZE */
    5,
    PROTOBUF_C_LABEL_REQUIRED,
    PROTOBUF_C_TYPE_BOOL,
    0,   /* quantifier_offset */
    offsetof(Cairn__AlertTally, is_raised),
    NULL,
    NULL,
    0,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
};
static const ProtobufCIntRange cairn__alert_tally__number_ranges[1 + 1] =
{
  { 1, 0 },
  { 0, 5 }
};
const ProtobufCMessageDescriptor cairn__alert_tally__descriptor =
{
  PROTOBUF_C__MESSAGE_DESCRIPTOR_MAGIC,
  NULL,NULL,NULL,NULL, /* CODE_SIZE */
  sizeof(Cairn__AlertTally),
  5,
  cairn__alert_tally__field_descriptors,
  NULL, /* CODE_SIZE */
  1,  cairn__alert_tally__number_ranges,
  (ProtobufCMessageInit) cairn__alert_tally__init,
  NULL,NULL,NULL    /* reserved[123] */
};
static const ProtobufCFieldDescriptor cairn__alert_row__field_descriptors[3] =
{
  {
    NULL, /* CODE_SIZE */
    1,
    PROTOBUF_C_LABEL_REQUIRED,
    PROTOBUF_C_TYPE_UINT64,
    0,   /* quantifier_offset */
    offsetof(Cairn__AlertRow, sequence),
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
    offsetof(Cairn__AlertRow, alert),
    &cairn__alert__descriptor,
    NULL,
    0,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
  {
    NULL, /* CODE_SIZE */
    3,
    PROTOBUF_C_LABEL_REQUIRED,
    PROTOBUF_C_TYPE_BOOL,
    0,   /* quantifier_offset */
    offsetof(Cairn__AlertRow, is_quiet),
    NULL,
    NULL,
    0,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
};
static const ProtobufCIntRange cairn__alert_row__number_ranges[1 + 1] =
{
  { 1, 0 },
  { 0, 3 }
};
const ProtobufCMessageDescriptor cairn__alert_row__descriptor =
{
  PROTOBUF_C__MESSAGE_DESCRIPTOR_MAGIC,
  NULL,NULL,NULL,NULL, /* CODE_SIZE */
  sizeof(Cairn__AlertRow),
  3,
  cairn__alert_row__field_descriptors,
  NULL, /* CODE_SIZE */
  1,  cairn__alert_row__number_ranges,
  (ProtobufCMessageInit) cairn__alert_row__init,
  NULL,NULL,NULL    /* reserved[123] */
};
static const ProtobufCFieldDescriptor cairn__alert_log_row__field_descriptors[2] =
{
  {
    NULL, /* CODE_SIZE */
    1,
    PROTOBUF_C_LABEL_REQUIRED,
    PROTOBUF_C_TYPE_UINT64,
    0,   /* quantifier_offset */
    offsetof(Cairn__AlertLogRow, last),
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
    offsetof(Cairn__AlertLogRow, delivered),
    NULL,
    NULL,
    0,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
};
static const ProtobufCIntRange cairn__alert_log_row__number_ranges[1 + 1] =
{
  { 1, 0 },
  { 0, 2 }
};
const ProtobufCMessageDescriptor cairn__alert_log_row__descriptor =
{
  PROTOBUF_C__MESSAGE_DESCRIPTOR_MAGIC,
  NULL,NULL,NULL,NULL, /* CODE_SIZE */
  sizeof(Cairn__AlertLogRow),
  2,
  cairn__alert_log_row__field_descriptors,
  NULL, /* CODE_SIZE */
  1,  cairn__alert_log_row__number_ranges,
  (ProtobufCMessageInit) cairn__alert_log_row__init,
  NULL,NULL,NULL    /* reserved[123] */
};
static const ProtobufCFieldDescriptor cairn__suspect_networks_row__field_descriptors[1] =
{
  {
    NULL, /* CODE_SIZE */
    1,
    PROTOBUF_C_LABEL_REPEATED,
    PROTOBUF_C_TYPE_MESSAGE,
    offsetof(Cairn__SuspectNetworksRow, n_networks),
    offsetof(Cairn__SuspectNetworksRow, networks),
    &cairn__suspect_network__descriptor,
    NULL,
    0,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
};
static const ProtobufCIntRange cairn__suspect_networks_row__number_ranges[1 + 1] =
{
  { 1, 0 },
  { 0, 1 }
};
const ProtobufCMessageDescriptor cairn__suspect_networks_row__descriptor =
{
  PROTOBUF_C__MESSAGE_DESCRIPTOR_MAGIC,
  NULL,NULL,NULL,NULL, /* CODE_SIZE */
  sizeof(Cairn__SuspectNetworksRow),
  1,
  cairn__suspect_networks_row__field_descriptors,
  NULL, /* CODE_SIZE */
  1,  cairn__suspect_networks_row__number_ranges,
  (ProtobufCMessageInit) cairn__suspect_networks_row__init,
  NULL,NULL,NULL    /* reserved[123] */
};
static const ProtobufCFieldDescriptor cairn__suspect_network__field_descriptors[2] =
{
  {
    NULL, /* CODE_SIZE */
    1,
    PROTOBUF_C_LABEL_REQUIRED,
    PROTOBUF_C_TYPE_STRING,
    0,   /* quantifier_offset */
    offsetof(Cairn__SuspectNetwork, name),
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
    offsetof(Cairn__SuspectNetwork, n_failures),
    offsetof(Cairn__SuspectNetwork, failures),
    &cairn__login_failure__descriptor,
    NULL,
    0,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
};
static const ProtobufCIntRange cairn__suspect_network__number_ranges[1 + 1] =
{
  { 1, 0 },
  { 0, 2 }
};
const ProtobufCMessageDescriptor cairn__suspect_network__descriptor =
{
  PROTOBUF_C__MESSAGE_DESCRIPTOR_MAGIC,
  NULL,NULL,NULL,NULL, /* CODE_SIZE */
  sizeof(Cairn__SuspectNetwork),
  2,
  cairn__suspect_network__field_descriptors,
  NULL, /* CODE_SIZE */
  1,  cairn__suspect_network__number_ranges,
  (ProtobufCMessageInit) cairn__suspect_network__init,
  NULL,NULL,NULL    /* reserved[123] */
};
static const ProtobufCFieldDescriptor cairn__login_failure__field_descriptors[2] =
{
  {
    NULL, /* CODE_SIZE */
    1,
    PROTOBUF_C_LABEL_REQUIRED,
    PROTOBUF_C_TYPE_FIXED64,
    0,   /* quantifier_offset */
    offsetof(Cairn__LoginFailure, account),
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
    offsetof(Cairn__LoginFailure, time),
    NULL,
    NULL,
    0,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
};
static const ProtobufCIntRange cairn__login_failure__number_ranges[1 + 1] =
{
  { 1, 0 },
  { 0, 2 }
};
const ProtobufCMessageDescriptor cairn__login_failure__descriptor =
{
  PROTOBUF_C__MESSAGE_DESCRIPTOR_MAGIC,
  NULL,NULL,NULL,NULL, /* CODE_SIZE */
  sizeof(Cairn__LoginFailure),
  2,
  cairn__login_failure__field_descriptors,
  NULL, /* CODE_SIZE */
  1,  cairn__login_failure__number_ranges,
  (ProtobufCMessageInit) cairn__login_failure__init,
  NULL,NULL,NULL    /* reserved[123] */
};
static const ProtobufCFieldDescriptor cairn__change_alerts__field_descriptors[2] =
{
  {
    NULL, /* CODE_SIZE */
    1,
    PROTOBUF_C_LABEL_OPTIONAL,
    PROTOBUF_C_TYPE_MESSAGE,
    offsetof(Cairn__ChangeAlerts, step_case),
    offsetof(Cairn__ChangeAlerts, raise),
    &cairn__alert__descriptor,
    NULL,
    0 | PROTOBUF_C_FIELD_FLAG_ONEOF,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
  {
    NULL, /* CODE_SIZE */
    2,
    PROTOBUF_C_LABEL_OPTIONAL,
    PROTOBUF_C_TYPE_MESSAGE,
    offsetof(Cairn__ChangeAlerts, step_case),
    offsetof(Cairn__ChangeAlerts, mark_delivered),
    &cairn__mark_alerts_delivered__descriptor,
    NULL,
    0 | PROTOBUF_C_FIELD_FLAG_ONEOF,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
};
static const ProtobufCIntRange cairn__change_alerts__number_ranges[1 + 1] =
{
  { 1, 0 },
  { 0, 2 }
};
const ProtobufCMessageDescriptor cairn__change_alerts__descriptor =
{
  PROTOBUF_C__MESSAGE_DESCRIPTOR_MAGIC,
  NULL,NULL,NULL,NULL, /* CODE_SIZE */
  sizeof(Cairn__ChangeAlerts),
  2,
  cairn__change_alerts__field_descriptors,
  NULL, /* CODE_SIZE */
  1,  cairn__change_alerts__number_ranges,
  (ProtobufCMessageInit) cairn__change_alerts__init,
  NULL,NULL,NULL    /* reserved[123] */
};
static const ProtobufCFieldDescriptor cairn__mark_alerts_delivered__field_descriptors[1] =
{
  {
    NULL, /* CODE_SIZE */
    1,
    PROTOBUF_C_LABEL_REQUIRED,
    PROTOBUF_C_TYPE_UINT64,
    0,   /* quantifier_offset */
    offsetof(Cairn__MarkAlertsDelivered, last),
    NULL,
    NULL,
    0,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
};
static const ProtobufCIntRange cairn__mark_alerts_delivered__number_ranges[1 + 1] =
{
  { 1, 0 },
  { 0, 1 }
};
const ProtobufCMessageDescriptor cairn__mark_alerts_delivered__descriptor =
{
  PROTOBUF_C__MESSAGE_DESCRIPTOR_MAGIC,
  NULL,NULL,NULL,NULL, /* CODE_SIZE */
  sizeof(Cairn__MarkAlertsDelivered),
  1,
  cairn__mark_alerts_delivered__field_descriptors,
  NULL, /* CODE_SIZE */
  1,  cairn__mark_alerts_delivered__number_ranges,
  (ProtobufCMessageInit) cairn__mark_alerts_delivered__init,
  NULL,NULL,NULL    /* reserved[123] */
};
static const ProtobufCFieldDescriptor cairn__alerts_query__field_descriptors[1] =
{
  {
    NULL, /* CODE_SIZE */
    1,
    PROTOBUF_C_LABEL_REQUIRED,
    PROTOBUF_C_TYPE_UINT64,
    0,   /* quantifier_offset */
    offsetof(Cairn__AlertsQuery, after),
    NULL,
    NULL,
    0,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
};
static const ProtobufCIntRange cairn__alerts_query__number_ranges[1 + 1] =
{
  { 1, 0 },
  { 0, 1 }
};
const ProtobufCMessageDescriptor cairn__alerts_query__descriptor =
{
  PROTOBUF_C__MESSAGE_DESCRIPTOR_MAGIC,
  NULL,NULL,NULL,NULL, /* CODE_SIZE */
  sizeof(Cairn__AlertsQuery),
  1,
  cairn__alerts_query__field_descriptors,
  NULL, /* CODE_SIZE */
  1,  cairn__alerts_query__number_ranges,
  (ProtobufCMessageInit) cairn__alerts_query__init,
  NULL,NULL,NULL    /* reserved[123] */
};
static const ProtobufCFieldDescriptor cairn__alerts_answer__field_descriptors[2] =
{
  {
    NULL, /* CODE_SIZE */
    1,
    PROTOBUF_C_LABEL_REQUIRED,
    PROTOBUF_C_TYPE_MESSAGE,
    0,   /* quantifier_offset */
    offsetof(Cairn__AlertsAnswer, log),
    &cairn__alert_log_row__descriptor,
    NULL,
    0,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
  {
    NULL, /* CODE_SIZE */
    2,
    PROTOBUF_C_LABEL_REPEATED,
    PROTOBUF_C_TYPE_MESSAGE,
    offsetof(Cairn__AlertsAnswer, n_alerts),
    offsetof(Cairn__AlertsAnswer, alerts),
    &cairn__alert_row__descriptor,
    NULL,
    0,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
};
static const ProtobufCIntRange cairn__alerts_answer__number_ranges[1 + 1] =
{
  { 1, 0 },
  { 0, 2 }
};
const ProtobufCMessageDescriptor cairn__alerts_answer__descriptor =
{
  PROTOBUF_C__MESSAGE_DESCRIPTOR_MAGIC,
  NULL,NULL,NULL,NULL, /* CODE_SIZE */
  sizeof(Cairn__AlertsAnswer),
  2,
  cairn__alerts_answer__field_descriptors,
  NULL, /* CODE_SIZE */
  1,  cairn__alerts_answer__number_ranges,
  (ProtobufCMessageInit) cairn__alerts_answer__init,
  NULL,NULL,NULL    /* reserved[123] */
};
static const ProtobufCFieldDescriptor cairn__contain_account__field_descriptors[2] =
{
  {
    NULL, /* CODE_SIZE */
    1,
    PROTOBUF_C_LABEL_REQUIRED,
    PROTOBUF_C_TYPE_UINT64,
    0,   /* quantifier_offset */
    offsetof(Cairn__ContainAccount, account),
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
    offsetof(Cairn__ContainAccount, since),
    NULL,
    NULL,
    0,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
};
static const ProtobufCIntRange cairn__contain_account__number_ranges[1 + 1] =
{
  { 1, 0 },
  { 0, 2 }
};
const ProtobufCMessageDescriptor cairn__contain_account__descriptor =
{
  PROTOBUF_C__MESSAGE_DESCRIPTOR_MAGIC,
  NULL,NULL,NULL,NULL, /* CODE_SIZE */
  sizeof(Cairn__ContainAccount),
  2,
  cairn__contain_account__field_descriptors,
  NULL, /* CODE_SIZE */
  1,  cairn__contain_account__number_ranges,
  (ProtobufCMessageInit) cairn__contain_account__init,
  NULL,NULL,NULL    /* reserved[123] */
};
static const ProtobufCFieldDescriptor cairn__containment__field_descriptors[2] =
{
  {
    NULL, /* CODE_SIZE */
    1,
    PROTOBUF_C_LABEL_REQUIRED,
    PROTOBUF_C_TYPE_BOOL,
    0,   /* quantifier_offset */
    offsetof(Cairn__Containment, is_active),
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
    offsetof(Cairn__Containment, n_periods),
    offsetof(Cairn__Containment, periods),
    &cairn__suspect_period__descriptor,
    NULL,
    0,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
};
static const ProtobufCIntRange cairn__containment__number_ranges[1 + 1] =
{
  { 1, 0 },
  { 0, 2 }
};
const ProtobufCMessageDescriptor cairn__containment__descriptor =
{
  PROTOBUF_C__MESSAGE_DESCRIPTOR_MAGIC,
  NULL,NULL,NULL,NULL, /* CODE_SIZE */
  sizeof(Cairn__Containment),
  2,
  cairn__containment__field_descriptors,
  NULL, /* CODE_SIZE */
  1,  cairn__containment__number_ranges,
  (ProtobufCMessageInit) cairn__containment__init,
  NULL,NULL,NULL    /* reserved[123] */
};
static const ProtobufCFieldDescriptor cairn__suspect_period__field_descriptors[2] =
{
  {
    NULL, /* CODE_SIZE */
    1,
    PROTOBUF_C_LABEL_REQUIRED,
    PROTOBUF_C_TYPE_FIXED64,
    0,   /* quantifier_offset */
    offsetof(Cairn__SuspectPeriod, since),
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
    offsetof(Cairn__SuspectPeriod, until),
    NULL,
    NULL,
    0,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
};
static const ProtobufCIntRange cairn__suspect_period__number_ranges[1 + 1] =
{
  { 1, 0 },
  { 0, 2 }
};
const ProtobufCMessageDescriptor cairn__suspect_period__descriptor =
{
  PROTOBUF_C__MESSAGE_DESCRIPTOR_MAGIC,
  NULL,NULL,NULL,NULL, /* CODE_SIZE */
  sizeof(Cairn__SuspectPeriod),
  2,
  cairn__suspect_period__field_descriptors,
  NULL, /* CODE_SIZE */
  1,  cairn__suspect_period__number_ranges,
  (ProtobufCMessageInit) cairn__suspect_period__init,
  NULL,NULL,NULL    /* reserved[123] */
};
static const ProtobufCFieldDescriptor cairn__footprint_query__field_descriptors[4] =
{
  {
    NULL, /* CODE_SIZE */
    1,
    PROTOBUF_C_LABEL_REQUIRED,
    PROTOBUF_C_TYPE_FIXED64,
    0,   /* quantifier_offset */
    offsetof(Cairn__FootprintQuery, account),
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
    offsetof(Cairn__FootprintQuery, since),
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
    offsetof(Cairn__FootprintQuery, first),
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
    offsetof(Cairn__FootprintQuery, has_before),
    offsetof(Cairn__FootprintQuery, before),
    NULL,
    NULL,
    0,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
};
static const ProtobufCIntRange cairn__footprint_query__number_ranges[1 + 1] =
{
  { 1, 0 },
  { 0, 4 }
};
const ProtobufCMessageDescriptor cairn__footprint_query__descriptor =
{
  PROTOBUF_C__MESSAGE_DESCRIPTOR_MAGIC,
  NULL,NULL,NULL,NULL, /* CODE_SIZE */
  sizeof(Cairn__FootprintQuery),
  4,
  cairn__footprint_query__field_descriptors,
  NULL, /* CODE_SIZE */
  1,  cairn__footprint_query__number_ranges,
  (ProtobufCMessageInit) cairn__footprint_query__init,
  NULL,NULL,NULL    /* reserved[123] */
};
static const ProtobufCFieldDescriptor cairn__footprint_answer__field_descriptors[2] =
{
  {
    NULL, /* CODE_SIZE */
    1,
    PROTOBUF_C_LABEL_REPEATED,
    PROTOBUF_C_TYPE_MESSAGE,
    offsetof(Cairn__FootprintAnswer, n_drives),
    offsetof(Cairn__FootprintAnswer, drives),
    &cairn__drive_footprint__descriptor,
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
    offsetof(Cairn__FootprintAnswer, next),
    &cairn__footprint_query__descriptor,
    NULL,
    0,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
};
static const ProtobufCIntRange cairn__footprint_answer__number_ranges[1 + 1] =
{
  { 1, 0 },
  { 0, 2 }
};
const ProtobufCMessageDescriptor cairn__footprint_answer__descriptor =
{
  PROTOBUF_C__MESSAGE_DESCRIPTOR_MAGIC,
  NULL,NULL,NULL,NULL, /* CODE_SIZE */
  sizeof(Cairn__FootprintAnswer),
  2,
  cairn__footprint_answer__field_descriptors,
  NULL, /* CODE_SIZE */
  1,  cairn__footprint_answer__number_ranges,
  (ProtobufCMessageInit) cairn__footprint_answer__init,
  NULL,NULL,NULL    /* reserved[123] */
};
static const ProtobufCFieldDescriptor cairn__drive_footprint__field_descriptors[4] =
{
  {
    NULL, /* CODE_SIZE */
    1,
    PROTOBUF_C_LABEL_REQUIRED,
    PROTOBUF_C_TYPE_FIXED64,
    0,   /* quantifier_offset */
    offsetof(Cairn__DriveFootprint, drive),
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
    offsetof(Cairn__DriveFootprint, owner),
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
    offsetof(Cairn__DriveFootprint, change_count),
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
    offsetof(Cairn__DriveFootprint, first),
    NULL,
    NULL,
    0,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
};
static const ProtobufCIntRange cairn__drive_footprint__number_ranges[1 + 1] =
{
  { 1, 0 },
  { 0, 4 }
};
const ProtobufCMessageDescriptor cairn__drive_footprint__descriptor =
{
  PROTOBUF_C__MESSAGE_DESCRIPTOR_MAGIC,
  NULL,NULL,NULL,NULL, /* CODE_SIZE */
  sizeof(Cairn__DriveFootprint),
  4,
  cairn__drive_footprint__field_descriptors,
  NULL, /* CODE_SIZE */
  1,  cairn__drive_footprint__number_ranges,
  (ProtobufCMessageInit) cairn__drive_footprint__init,
  NULL,NULL,NULL    /* reserved[123] */
};
static const ProtobufCEnumValue cairn__alert_kind__enum_values_by_number[7] =
{
  { NULL, NULL, 1 }, /* CODE_SIZE */
  { NULL, NULL, 2 }, /* CODE_SIZE */
  { NULL, NULL, 3 }, /* CODE_SIZE */
  { NULL, NULL, 4 }, /* CODE_SIZE */
  { NULL, NULL, 5 }, /* CODE_SIZE */
  { NULL, NULL, 6 }, /* CODE_SIZE */
  { NULL, NULL, 7 }, /* CODE_SIZE */
};
static const ProtobufCIntRange cairn__alert_kind__value_ranges[] = {
{1, 0},{0, 7}
};
const ProtobufCEnumDescriptor cairn__alert_kind__descriptor =
{
  PROTOBUF_C__ENUM_DESCRIPTOR_MAGIC,
  NULL,NULL,NULL,NULL, /* CODE_SIZE */
  7,
  cairn__alert_kind__enum_values_by_number,
  0, NULL, /* CODE_SIZE */
  1,
  cairn__alert_kind__value_ranges,
  NULL,NULL,NULL,NULL   /* reserved[1234] */
};
