/* Made by protoc-c through `make schema`. Change the .proto file instead of this one. */
/* Generated from: drive_jobs.proto */

/* Do not generate deprecated warnings for self */
#ifndef PROTOBUF_C__NO_DEPRECATED
#define PROTOBUF_C__NO_DEPRECATED
#endif

#include "drive_jobs.pb-c.h"
void   cairn__job_command__init
                     (Cairn__JobCommand         *message)
{
  static const Cairn__JobCommand init_value = CAIRN__JOB_COMMAND__INIT;
  *message = init_value;
}
void   cairn__enable_jobs__init
                     (Cairn__EnableJobs         *message)
{
  static const Cairn__EnableJobs init_value = CAIRN__ENABLE_JOBS__INIT;
  *message = init_value;
}
void   cairn__put_job__init
                     (Cairn__PutJob         *message)
{
  static const Cairn__PutJob init_value = CAIRN__PUT_JOB__INIT;
  *message = init_value;
}
void   cairn__lease_jobs__init
                     (Cairn__LeaseJobs         *message)
{
  static const Cairn__LeaseJobs init_value = CAIRN__LEASE_JOBS__INIT;
  *message = init_value;
}
void   cairn__job_lease__init
                     (Cairn__JobLease         *message)
{
  static const Cairn__JobLease init_value = CAIRN__JOB_LEASE__INIT;
  *message = init_value;
}
void   cairn__renew_job__init
                     (Cairn__RenewJob         *message)
{
  static const Cairn__RenewJob init_value = CAIRN__RENEW_JOB__INIT;
  *message = init_value;
}
void   cairn__fail_job__init
                     (Cairn__FailJob         *message)
{
  static const Cairn__FailJob init_value = CAIRN__FAIL_JOB__INIT;
  *message = init_value;
}
void   cairn__release_job__init
                     (Cairn__ReleaseJob         *message)
{
  static const Cairn__ReleaseJob init_value = CAIRN__RELEASE_JOB__INIT;
  *message = init_value;
}
void   cairn__retry_jobs__init
                     (Cairn__RetryJobs         *message)
{
  static const Cairn__RetryJobs init_value = CAIRN__RETRY_JOBS__INIT;
  *message = init_value;
}
void   cairn__drop_jobs__init
                     (Cairn__DropJobs         *message)
{
  static const Cairn__DropJobs init_value = CAIRN__DROP_JOBS__INIT;
  *message = init_value;
}
void   cairn__job_answer__init
                     (Cairn__JobAnswer         *message)
{
  static const Cairn__JobAnswer init_value = CAIRN__JOB_ANSWER__INIT;
  *message = init_value;
}
void   cairn__job_info__init
                     (Cairn__JobInfo         *message)
{
  static const Cairn__JobInfo init_value = CAIRN__JOB_INFO__INIT;
  *message = init_value;
}
void   cairn__jobs_query__init
                     (Cairn__JobsQuery         *message)
{
  static const Cairn__JobsQuery init_value = CAIRN__JOBS_QUERY__INIT;
  *message = init_value;
}
void   cairn__job_queues_query__init
                     (Cairn__JobQueuesQuery         *message)
{
  static const Cairn__JobQueuesQuery init_value = CAIRN__JOB_QUEUES_QUERY__INIT;
  *message = init_value;
}
void   cairn__job_drives_query__init
                     (Cairn__JobDrivesQuery         *message)
{
  static const Cairn__JobDrivesQuery init_value = CAIRN__JOB_DRIVES_QUERY__INIT;
  *message = init_value;
}
void   cairn__dead_jobs_query__init
                     (Cairn__DeadJobsQuery         *message)
{
  static const Cairn__DeadJobsQuery init_value = CAIRN__DEAD_JOBS_QUERY__INIT;
  *message = init_value;
}
void   cairn__jobs_answer__init
                     (Cairn__JobsAnswer         *message)
{
  static const Cairn__JobsAnswer init_value = CAIRN__JOBS_ANSWER__INIT;
  *message = init_value;
}
void   cairn__drive_job_queues__init
                     (Cairn__DriveJobQueues         *message)
{
  static const Cairn__DriveJobQueues init_value = CAIRN__DRIVE_JOB_QUEUES__INIT;
  *message = init_value;
}
static const ProtobufCFieldDescriptor cairn__job_command__field_descriptors[11] =
{
  {
    NULL, /* CODE_SIZE */
    1,
    PROTOBUF_C_LABEL_REQUIRED,
    PROTOBUF_C_TYPE_FIXED64,
    0,   /* quantifier_offset */
    offsetof(Cairn__JobCommand, drive),
    NULL,
    NULL,
    0,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
  {
    NULL, /* CODE_SIZE */
    2,
    PROTOBUF_C_LABEL_REQUIRED,
    PROTOBUF_C_TYPE_ENUM,
    0,   /* quantifier_offset */
    offsetof(Cairn__JobCommand, kind),
    &cairn__job_kind__descriptor,
    NULL,
    0,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
  {
    NULL, /* CODE_SIZE */
    3,
    PROTOBUF_C_LABEL_OPTIONAL,
    PROTOBUF_C_TYPE_MESSAGE,
    offsetof(Cairn__JobCommand, step_case),
    offsetof(Cairn__JobCommand, enable),
    &cairn__enable_jobs__descriptor,
    NULL,
    0 | PROTOBUF_C_FIELD_FLAG_ONEOF,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
  {
    NULL, /* CODE_SIZE */
    4,
    PROTOBUF_C_LABEL_OPTIONAL,
    PROTOBUF_C_TYPE_MESSAGE,
    offsetof(Cairn__JobCommand, step_case),
    offsetof(Cairn__JobCommand, put),
    &cairn__put_job__descriptor,
    NULL,
    0 | PROTOBUF_C_FIELD_FLAG_ONEOF,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
  {
    NULL, /* CODE_SIZE */
    5,
    PROTOBUF_C_LABEL_OPTIONAL,
    PROTOBUF_C_TYPE_MESSAGE,
    offsetof(Cairn__JobCommand, step_case),
    offsetof(Cairn__JobCommand, lease),
    &cairn__lease_jobs__descriptor,
    NULL,
    0 | PROTOBUF_C_FIELD_FLAG_ONEOF,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
  {
    NULL, /* CODE_SIZE */
    6,
    PROTOBUF_C_LABEL_OPTIONAL,
    PROTOBUF_C_TYPE_MESSAGE,
    offsetof(Cairn__JobCommand, step_case),
    offsetof(Cairn__JobCommand, renew),
    &cairn__renew_job__descriptor,
    NULL,
    0 | PROTOBUF_C_FIELD_FLAG_ONEOF,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
  {
    NULL, /* CODE_SIZE */
    7,
    PROTOBUF_C_LABEL_OPTIONAL,
    PROTOBUF_C_TYPE_MESSAGE,
    offsetof(Cairn__JobCommand, step_case),
    offsetof(Cairn__JobCommand, fail),
    &cairn__fail_job__descriptor,
    NULL,
    0 | PROTOBUF_C_FIELD_FLAG_ONEOF,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
  {
    NULL, /* CODE_SIZE */
    8,
    PROTOBUF_C_LABEL_OPTIONAL,
    PROTOBUF_C_TYPE_MESSAGE,
    offsetof(Cairn__JobCommand, step_case),
    offsetof(Cairn__JobCommand, release),
    &cairn__release_job__descriptor,
    NULL,
    0 | PROTOBUF_C_FIELD_FLAG_ONEOF,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
  {
    NULL, /* CODE_SIZE */
    9,
    PROTOBUF_C_LABEL_OPTIONAL,
    PROTOBUF_C_TYPE_MESSAGE,
    offsetof(Cairn__JobCommand, step_case),
    offsetof(Cairn__JobCommand, retry),
    &cairn__retry_jobs__descriptor,
    NULL,
    0 | PROTOBUF_C_FIELD_FLAG_ONEOF,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
  {
    NULL, /* CODE_SIZE */
    10,
    PROTOBUF_C_LABEL_OPTIONAL,
    PROTOBUF_C_TYPE_MESSAGE,
    offsetof(Cairn__JobCommand, step_case),
    offsetof(Cairn__JobCommand, drop),
    &cairn__drop_jobs__descriptor,
    NULL,
    0 | PROTOBUF_C_FIELD_FLAG_ONEOF,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
  {
    NULL, /* CODE_SIZE */
    60,
    PROTOBUF_C_LABEL_OPTIONAL,
    PROTOBUF_C_TYPE_MESSAGE,
    offsetof(Cairn__JobCommand, step_case),
    offsetof(Cairn__JobCommand, review),
    &cairn__review_version__descriptor,
    NULL,
    0 | PROTOBUF_C_FIELD_FLAG_ONEOF,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
};
static const ProtobufCIntRange cairn__job_command__number_ranges[2 + 1] =
{
  { 1, 0 },
  { 60, 10 },
  { 0, 11 }
};
const ProtobufCMessageDescriptor cairn__job_command__descriptor =
{
  PROTOBUF_C__MESSAGE_DESCRIPTOR_MAGIC,
  NULL,NULL,NULL,NULL, /* CODE_SIZE */
  sizeof(Cairn__JobCommand),
  11,
  cairn__job_command__field_descriptors,
  NULL, /* CODE_SIZE */
  2,  cairn__job_command__number_ranges,
  (ProtobufCMessageInit) cairn__job_command__init,
  NULL,NULL,NULL    /* reserved[123] */
};
static const ProtobufCFieldDescriptor cairn__enable_jobs__field_descriptors[2] =
{
  {
    NULL, /* CODE_SIZE */
    1,
    PROTOBUF_C_LABEL_REQUIRED,
    PROTOBUF_C_TYPE_BOOL,
    0,   /* quantifier_offset */
    offsetof(Cairn__EnableJobs, is_enabled),
    NULL,
    NULL,
    0,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
  {
    NULL, /* CODE_SIZE */
    75,
    PROTOBUF_C_LABEL_OPTIONAL,
    PROTOBUF_C_TYPE_FIXED64,
    offsetof(Cairn__EnableJobs, has_generation),
    offsetof(Cairn__EnableJobs, generation),
    NULL,
    NULL,
    0,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
};
static const ProtobufCIntRange cairn__enable_jobs__number_ranges[2 + 1] =
{
  { 1, 0 },
  { 75, 1 },
  { 0, 2 }
};
const ProtobufCMessageDescriptor cairn__enable_jobs__descriptor =
{
  PROTOBUF_C__MESSAGE_DESCRIPTOR_MAGIC,
  NULL,NULL,NULL,NULL, /* CODE_SIZE */
  sizeof(Cairn__EnableJobs),
  2,
  cairn__enable_jobs__field_descriptors,
  NULL, /* CODE_SIZE */
  2,  cairn__enable_jobs__number_ranges,
  (ProtobufCMessageInit) cairn__enable_jobs__init,
  NULL,NULL,NULL    /* reserved[123] */
};
static const ProtobufCFieldDescriptor cairn__put_job__field_descriptors[4] =
{
  {
    NULL, /* CODE_SIZE */
    1,
    PROTOBUF_C_LABEL_REQUIRED,
    PROTOBUF_C_TYPE_UINT64,
    0,   /* quantifier_offset */
    offsetof(Cairn__PutJob, subject),
    NULL,
    NULL,
    0,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
  {
    NULL, /* CODE_SIZE */
    2,
    PROTOBUF_C_LABEL_OPTIONAL,
    PROTOBUF_C_TYPE_BYTES,
    offsetof(Cairn__PutJob, has_payload),
    offsetof(Cairn__PutJob, payload),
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
    offsetof(Cairn__PutJob, delay),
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
    offsetof(Cairn__PutJob, has_interval),
    offsetof(Cairn__PutJob, interval),
    NULL,
    NULL,
    0,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
};
static const ProtobufCIntRange cairn__put_job__number_ranges[1 + 1] =
{
  { 1, 0 },
  { 0, 4 }
};
const ProtobufCMessageDescriptor cairn__put_job__descriptor =
{
  PROTOBUF_C__MESSAGE_DESCRIPTOR_MAGIC,
  NULL,NULL,NULL,NULL, /* CODE_SIZE */
  sizeof(Cairn__PutJob),
  4,
  cairn__put_job__field_descriptors,
  NULL, /* CODE_SIZE */
  1,  cairn__put_job__number_ranges,
  (ProtobufCMessageInit) cairn__put_job__init,
  NULL,NULL,NULL    /* reserved[123] */
};
static const ProtobufCFieldDescriptor cairn__lease_jobs__field_descriptors[1] =
{
  {
    NULL, /* CODE_SIZE */
    1,
    PROTOBUF_C_LABEL_REQUIRED,
    PROTOBUF_C_TYPE_UINT32,
    0,   /* quantifier_offset */
    offsetof(Cairn__LeaseJobs, count_max),
    NULL,
    NULL,
    0,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
};
static const ProtobufCIntRange cairn__lease_jobs__number_ranges[1 + 1] =
{
  { 1, 0 },
  { 0, 1 }
};
const ProtobufCMessageDescriptor cairn__lease_jobs__descriptor =
{
  PROTOBUF_C__MESSAGE_DESCRIPTOR_MAGIC,
  NULL,NULL,NULL,NULL, /* CODE_SIZE */
  sizeof(Cairn__LeaseJobs),
  1,
  cairn__lease_jobs__field_descriptors,
  NULL, /* CODE_SIZE */
  1,  cairn__lease_jobs__number_ranges,
  (ProtobufCMessageInit) cairn__lease_jobs__init,
  NULL,NULL,NULL    /* reserved[123] */
};
static const ProtobufCFieldDescriptor cairn__job_lease__field_descriptors[3] =
{
  {
    NULL, /* CODE_SIZE */
    1,
    PROTOBUF_C_LABEL_REQUIRED,
    PROTOBUF_C_TYPE_ENUM,
    0,   /* quantifier_offset */
    offsetof(Cairn__JobLease, kind),
    &cairn__job_kind__descriptor,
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
    offsetof(Cairn__JobLease, subject),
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
    offsetof(Cairn__JobLease, number),
    NULL,
    NULL,
    0,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
};
static const ProtobufCIntRange cairn__job_lease__number_ranges[1 + 1] =
{
  { 1, 0 },
  { 0, 3 }
};
const ProtobufCMessageDescriptor cairn__job_lease__descriptor =
{
  PROTOBUF_C__MESSAGE_DESCRIPTOR_MAGIC,
  NULL,NULL,NULL,NULL, /* CODE_SIZE */
  sizeof(Cairn__JobLease),
  3,
  cairn__job_lease__field_descriptors,
  NULL, /* CODE_SIZE */
  1,  cairn__job_lease__number_ranges,
  (ProtobufCMessageInit) cairn__job_lease__init,
  NULL,NULL,NULL    /* reserved[123] */
};
static const ProtobufCFieldDescriptor cairn__renew_job__field_descriptors[1] =
{
  {
    NULL, /* CODE_SIZE */
    1,
    PROTOBUF_C_LABEL_REQUIRED,
    PROTOBUF_C_TYPE_MESSAGE,
    0,   /* quantifier_offset */
    offsetof(Cairn__RenewJob, lease),
    &cairn__job_lease__descriptor,
    NULL,
    0,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
};
static const ProtobufCIntRange cairn__renew_job__number_ranges[1 + 1] =
{
  { 1, 0 },
  { 0, 1 }
};
const ProtobufCMessageDescriptor cairn__renew_job__descriptor =
{
  PROTOBUF_C__MESSAGE_DESCRIPTOR_MAGIC,
  NULL,NULL,NULL,NULL, /* CODE_SIZE */
  sizeof(Cairn__RenewJob),
  1,
  cairn__renew_job__field_descriptors,
  NULL, /* CODE_SIZE */
  1,  cairn__renew_job__number_ranges,
  (ProtobufCMessageInit) cairn__renew_job__init,
  NULL,NULL,NULL    /* reserved[123] */
};
static const ProtobufCFieldDescriptor cairn__fail_job__field_descriptors[2] =
{
  {
    NULL, /* CODE_SIZE */
    1,
    PROTOBUF_C_LABEL_REQUIRED,
    PROTOBUF_C_TYPE_MESSAGE,
    0,   /* quantifier_offset */
    offsetof(Cairn__FailJob, lease),
    &cairn__job_lease__descriptor,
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
    offsetof(Cairn__FailJob, error),
    NULL,
    NULL,
    0,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
};
static const ProtobufCIntRange cairn__fail_job__number_ranges[1 + 1] =
{
  { 1, 0 },
  { 0, 2 }
};
const ProtobufCMessageDescriptor cairn__fail_job__descriptor =
{
  PROTOBUF_C__MESSAGE_DESCRIPTOR_MAGIC,
  NULL,NULL,NULL,NULL, /* CODE_SIZE */
  sizeof(Cairn__FailJob),
  2,
  cairn__fail_job__field_descriptors,
  NULL, /* CODE_SIZE */
  1,  cairn__fail_job__number_ranges,
  (ProtobufCMessageInit) cairn__fail_job__init,
  NULL,NULL,NULL    /* reserved[123] */
};
static const ProtobufCFieldDescriptor cairn__release_job__field_descriptors[2] =
{
  {
    NULL, /* CODE_SIZE */
    1,
    PROTOBUF_C_LABEL_REQUIRED,
    PROTOBUF_C_TYPE_MESSAGE,
    0,   /* quantifier_offset */
    offsetof(Cairn__ReleaseJob, lease),
    &cairn__job_lease__descriptor,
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
    offsetof(Cairn__ReleaseJob, delay),
    NULL,
    NULL,
    0,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
};
static const ProtobufCIntRange cairn__release_job__number_ranges[1 + 1] =
{
  { 1, 0 },
  { 0, 2 }
};
const ProtobufCMessageDescriptor cairn__release_job__descriptor =
{
  PROTOBUF_C__MESSAGE_DESCRIPTOR_MAGIC,
  NULL,NULL,NULL,NULL, /* CODE_SIZE */
  sizeof(Cairn__ReleaseJob),
  2,
  cairn__release_job__field_descriptors,
  NULL, /* CODE_SIZE */
  1,  cairn__release_job__number_ranges,
  (ProtobufCMessageInit) cairn__release_job__init,
  NULL,NULL,NULL    /* reserved[123] */
};
static const ProtobufCFieldDescriptor cairn__retry_jobs__field_descriptors[1] =
{
  {
    NULL, /* CODE_SIZE */
    1,
    PROTOBUF_C_LABEL_OPTIONAL,
    PROTOBUF_C_TYPE_UINT64,
    offsetof(Cairn__RetryJobs, has_subject),
    offsetof(Cairn__RetryJobs, subject),
    NULL,
    NULL,
    0,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
};
static const ProtobufCIntRange cairn__retry_jobs__number_ranges[1 + 1] =
{
  { 1, 0 },
  { 0, 1 }
};
const ProtobufCMessageDescriptor cairn__retry_jobs__descriptor =
{
  PROTOBUF_C__MESSAGE_DESCRIPTOR_MAGIC,
  NULL,NULL,NULL,NULL, /* CODE_SIZE */
  sizeof(Cairn__RetryJobs),
  1,
  cairn__retry_jobs__field_descriptors,
  NULL, /* CODE_SIZE */
  1,  cairn__retry_jobs__number_ranges,
  (ProtobufCMessageInit) cairn__retry_jobs__init,
  NULL,NULL,NULL    /* reserved[123] */
};
static const ProtobufCFieldDescriptor cairn__drop_jobs__field_descriptors[1] =
{
  {
    NULL, /* CODE_SIZE */
    1,
    PROTOBUF_C_LABEL_OPTIONAL,
    PROTOBUF_C_TYPE_UINT64,
    offsetof(Cairn__DropJobs, has_subject),
    offsetof(Cairn__DropJobs, subject),
    NULL,
    NULL,
    0,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
};
static const ProtobufCIntRange cairn__drop_jobs__number_ranges[1 + 1] =
{
  { 1, 0 },
  { 0, 1 }
};
const ProtobufCMessageDescriptor cairn__drop_jobs__descriptor =
{
  PROTOBUF_C__MESSAGE_DESCRIPTOR_MAGIC,
  NULL,NULL,NULL,NULL, /* CODE_SIZE */
  sizeof(Cairn__DropJobs),
  1,
  cairn__drop_jobs__field_descriptors,
  NULL, /* CODE_SIZE */
  1,  cairn__drop_jobs__number_ranges,
  (ProtobufCMessageInit) cairn__drop_jobs__init,
  NULL,NULL,NULL    /* reserved[123] */
};
static const ProtobufCFieldDescriptor cairn__job_answer__field_descriptors[3] =
{
  {
    NULL, /* CODE_SIZE */
    1,
    PROTOBUF_C_LABEL_REQUIRED,
    PROTOBUF_C_TYPE_FIXED64,
    0,   /* quantifier_offset */
    offsetof(Cairn__JobAnswer, owner),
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
    offsetof(Cairn__JobAnswer, n_jobs),
    offsetof(Cairn__JobAnswer, jobs),
    &cairn__job_info__descriptor,
    NULL,
    0,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
  {
    NULL, /* CODE_SIZE */
    3,
    PROTOBUF_C_LABEL_REQUIRED,
    PROTOBUF_C_TYPE_UINT32,
    0,   /* quantifier_offset */
    offsetof(Cairn__JobAnswer, count),
    NULL,
    NULL,
    0,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
};
static const ProtobufCIntRange cairn__job_answer__number_ranges[1 + 1] =
{
  { 1, 0 },
  { 0, 3 }
};
const ProtobufCMessageDescriptor cairn__job_answer__descriptor =
{
  PROTOBUF_C__MESSAGE_DESCRIPTOR_MAGIC,
  NULL,NULL,NULL,NULL, /* CODE_SIZE */
  sizeof(Cairn__JobAnswer),
  3,
  cairn__job_answer__field_descriptors,
  NULL, /* CODE_SIZE */
  1,  cairn__job_answer__number_ranges,
  (ProtobufCMessageInit) cairn__job_answer__init,
  NULL,NULL,NULL    /* reserved[123] */
};
static const ProtobufCFieldDescriptor cairn__job_info__field_descriptors[2] =
{
  {
    NULL, /* CODE_SIZE */
    1,
    PROTOBUF_C_LABEL_REQUIRED,
    PROTOBUF_C_TYPE_UINT64,
    0,   /* quantifier_offset */
    offsetof(Cairn__JobInfo, subject),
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
    offsetof(Cairn__JobInfo, row),
    &cairn__job_row__descriptor,
    NULL,
    0,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
};
static const ProtobufCIntRange cairn__job_info__number_ranges[1 + 1] =
{
  { 1, 0 },
  { 0, 2 }
};
const ProtobufCMessageDescriptor cairn__job_info__descriptor =
{
  PROTOBUF_C__MESSAGE_DESCRIPTOR_MAGIC,
  NULL,NULL,NULL,NULL, /* CODE_SIZE */
  sizeof(Cairn__JobInfo),
  2,
  cairn__job_info__field_descriptors,
  NULL, /* CODE_SIZE */
  1,  cairn__job_info__number_ranges,
  (ProtobufCMessageInit) cairn__job_info__init,
  NULL,NULL,NULL    /* reserved[123] */
};
static const ProtobufCFieldDescriptor cairn__jobs_query__field_descriptors[4] =
{
  {
    NULL, /* CODE_SIZE */
    1,
    PROTOBUF_C_LABEL_OPTIONAL,
    PROTOBUF_C_TYPE_MESSAGE,
    offsetof(Cairn__JobsQuery, question_case),
    offsetof(Cairn__JobsQuery, queues),
    &cairn__job_queues_query__descriptor,
    NULL,
    0 | PROTOBUF_C_FIELD_FLAG_ONEOF,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
  {
    NULL, /* CODE_SIZE */
    2,
    PROTOBUF_C_LABEL_OPTIONAL,
    PROTOBUF_C_TYPE_MESSAGE,
    offsetof(Cairn__JobsQuery, question_case),
    offsetof(Cairn__JobsQuery, drives),
    &cairn__job_drives_query__descriptor,
    NULL,
    0 | PROTOBUF_C_FIELD_FLAG_ONEOF,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
  {
    NULL, /* CODE_SIZE */
    3,
    PROTOBUF_C_LABEL_OPTIONAL,
    PROTOBUF_C_TYPE_MESSAGE,
    offsetof(Cairn__JobsQuery, question_case),
    offsetof(Cairn__JobsQuery, dead),
    &cairn__dead_jobs_query__descriptor,
    NULL,
    0 | PROTOBUF_C_FIELD_FLAG_ONEOF,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
  {
    NULL, /* CODE_SIZE */
    60,
    PROTOBUF_C_LABEL_OPTIONAL,
    PROTOBUF_C_TYPE_MESSAGE,
    offsetof(Cairn__JobsQuery, question_case),
    offsetof(Cairn__JobsQuery, quarantine),
    &cairn__quarantine_query__descriptor,
    NULL,
    0 | PROTOBUF_C_FIELD_FLAG_ONEOF,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
};
static const ProtobufCIntRange cairn__jobs_query__number_ranges[2 + 1] =
{
  { 1, 0 },
  { 60, 3 },
  { 0, 4 }
};
const ProtobufCMessageDescriptor cairn__jobs_query__descriptor =
{
  PROTOBUF_C__MESSAGE_DESCRIPTOR_MAGIC,
  NULL,NULL,NULL,NULL, /* CODE_SIZE */
  sizeof(Cairn__JobsQuery),
  4,
  cairn__jobs_query__field_descriptors,
  NULL, /* CODE_SIZE */
  2,  cairn__jobs_query__number_ranges,
  (ProtobufCMessageInit) cairn__jobs_query__init,
  NULL,NULL,NULL    /* reserved[123] */
};
static const ProtobufCFieldDescriptor cairn__job_queues_query__field_descriptors[3] =
{
  {
    NULL, /* CODE_SIZE */
    1,
    PROTOBUF_C_LABEL_REQUIRED,
    PROTOBUF_C_TYPE_ENUM,
    0,   /* quantifier_offset */
    offsetof(Cairn__JobQueuesQuery, kind),
    &cairn__job_kind__descriptor,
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
    offsetof(Cairn__JobQueuesQuery, count_max),
    NULL,
    NULL,
    0,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
  {
    NULL, /* CODE_SIZE */
    3,
    PROTOBUF_C_LABEL_OPTIONAL,
    PROTOBUF_C_TYPE_BYTES,
    offsetof(Cairn__JobQueuesQuery, has_cursor),
    offsetof(Cairn__JobQueuesQuery, cursor),
    NULL,
    NULL,
    0,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
};
static const ProtobufCIntRange cairn__job_queues_query__number_ranges[1 + 1] =
{
  { 1, 0 },
  { 0, 3 }
};
const ProtobufCMessageDescriptor cairn__job_queues_query__descriptor =
{
  PROTOBUF_C__MESSAGE_DESCRIPTOR_MAGIC,
  NULL,NULL,NULL,NULL, /* CODE_SIZE */
  sizeof(Cairn__JobQueuesQuery),
  3,
  cairn__job_queues_query__field_descriptors,
  NULL, /* CODE_SIZE */
  1,  cairn__job_queues_query__number_ranges,
  (ProtobufCMessageInit) cairn__job_queues_query__init,
  NULL,NULL,NULL    /* reserved[123] */
};
static const ProtobufCFieldDescriptor cairn__job_drives_query__field_descriptors[2] =
{
  {
    NULL, /* CODE_SIZE */
    1,
    PROTOBUF_C_LABEL_REQUIRED,
    PROTOBUF_C_TYPE_FIXED64,
    0,   /* quantifier_offset */
    offsetof(Cairn__JobDrivesQuery, first),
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
    offsetof(Cairn__JobDrivesQuery, count_max),
    NULL,
    NULL,
    0,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
};
static const ProtobufCIntRange cairn__job_drives_query__number_ranges[1 + 1] =
{
  { 1, 0 },
  { 0, 2 }
};
const ProtobufCMessageDescriptor cairn__job_drives_query__descriptor =
{
  PROTOBUF_C__MESSAGE_DESCRIPTOR_MAGIC,
  NULL,NULL,NULL,NULL, /* CODE_SIZE */
  sizeof(Cairn__JobDrivesQuery),
  2,
  cairn__job_drives_query__field_descriptors,
  NULL, /* CODE_SIZE */
  1,  cairn__job_drives_query__number_ranges,
  (ProtobufCMessageInit) cairn__job_drives_query__init,
  NULL,NULL,NULL    /* reserved[123] */
};
static const ProtobufCFieldDescriptor cairn__dead_jobs_query__field_descriptors[3] =
{
  {
    NULL, /* CODE_SIZE */
    1,
    PROTOBUF_C_LABEL_REQUIRED,
    PROTOBUF_C_TYPE_FIXED64,
    0,   /* quantifier_offset */
    offsetof(Cairn__DeadJobsQuery, drive),
    NULL,
    NULL,
    0,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
  {
    NULL, /* CODE_SIZE */
    2,
    PROTOBUF_C_LABEL_REQUIRED,
    PROTOBUF_C_TYPE_ENUM,
    0,   /* quantifier_offset */
    offsetof(Cairn__DeadJobsQuery, kind),
    &cairn__job_kind__descriptor,
    NULL,
    0,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
  {
    NULL, /* CODE_SIZE */
    3,
    PROTOBUF_C_LABEL_OPTIONAL,
    PROTOBUF_C_TYPE_UINT64,
    offsetof(Cairn__DeadJobsQuery, has_after),
    offsetof(Cairn__DeadJobsQuery, after),
    NULL,
    NULL,
    0,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
};
static const ProtobufCIntRange cairn__dead_jobs_query__number_ranges[1 + 1] =
{
  { 1, 0 },
  { 0, 3 }
};
const ProtobufCMessageDescriptor cairn__dead_jobs_query__descriptor =
{
  PROTOBUF_C__MESSAGE_DESCRIPTOR_MAGIC,
  NULL,NULL,NULL,NULL, /* CODE_SIZE */
  sizeof(Cairn__DeadJobsQuery),
  3,
  cairn__dead_jobs_query__field_descriptors,
  NULL, /* CODE_SIZE */
  1,  cairn__dead_jobs_query__number_ranges,
  (ProtobufCMessageInit) cairn__dead_jobs_query__init,
  NULL,NULL,NULL    /* reserved[123] */
};
static const ProtobufCFieldDescriptor cairn__jobs_answer__field_descriptors[5] =
{
  {
    NULL, /* CODE_SIZE */
    1,
    PROTOBUF_C_LABEL_REPEATED,
    PROTOBUF_C_TYPE_MESSAGE,
    offsetof(Cairn__JobsAnswer, n_drives),
    offsetof(Cairn__JobsAnswer, drives),
    &cairn__drive_job_queues__descriptor,
    NULL,
    0,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
  {
    NULL, /* CODE_SIZE */
    2,
    PROTOBUF_C_LABEL_OPTIONAL,
    PROTOBUF_C_TYPE_BYTES,
    offsetof(Cairn__JobsAnswer, has_cursor),
    offsetof(Cairn__JobsAnswer, cursor),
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
    offsetof(Cairn__JobsAnswer, has_next),
    offsetof(Cairn__JobsAnswer, next),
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
    offsetof(Cairn__JobsAnswer, n_dead),
    offsetof(Cairn__JobsAnswer, dead),
    &cairn__job_info__descriptor,
    NULL,
    0,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
  {
    NULL, /* CODE_SIZE */
    60,
    PROTOBUF_C_LABEL_REPEATED,
    PROTOBUF_C_TYPE_MESSAGE,
    offsetof(Cairn__JobsAnswer, n_quarantined),
    offsetof(Cairn__JobsAnswer, quarantined),
    &cairn__quarantined_version__descriptor,
    NULL,
    0,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
};
static const ProtobufCIntRange cairn__jobs_answer__number_ranges[2 + 1] =
{
  { 1, 0 },
  { 60, 4 },
  { 0, 5 }
};
const ProtobufCMessageDescriptor cairn__jobs_answer__descriptor =
{
  PROTOBUF_C__MESSAGE_DESCRIPTOR_MAGIC,
  NULL,NULL,NULL,NULL, /* CODE_SIZE */
  sizeof(Cairn__JobsAnswer),
  5,
  cairn__jobs_answer__field_descriptors,
  NULL, /* CODE_SIZE */
  2,  cairn__jobs_answer__number_ranges,
  (ProtobufCMessageInit) cairn__jobs_answer__init,
  NULL,NULL,NULL    /* reserved[123] */
};
static const ProtobufCFieldDescriptor cairn__drive_job_queues__field_descriptors[5] =
{
  {
    NULL, /* CODE_SIZE */
    1,
    PROTOBUF_C_LABEL_REQUIRED,
    PROTOBUF_C_TYPE_FIXED64,
    0,   /* quantifier_offset */
    offsetof(Cairn__DriveJobQueues, drive),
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
    offsetof(Cairn__DriveJobQueues, owner),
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
    offsetof(Cairn__DriveJobQueues, n_queues),
    offsetof(Cairn__DriveJobQueues, queues),
    &cairn__job_queue__descriptor,
    NULL,
    0,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
  {
    NULL, /* CODE_SIZE */
    60,
    PROTOBUF_C_LABEL_OPTIONAL,
    PROTOBUF_C_TYPE_UINT64,
    offsetof(Cairn__DriveJobQueues, has_infected_count),
    offsetof(Cairn__DriveJobQueues, infected_count),
    NULL,
    NULL,
    0,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
  {
    NULL, /* CODE_SIZE */
    560,
    PROTOBUF_C_LABEL_OPTIONAL,
    PROTOBUF_C_TYPE_FIXED64,
    offsetof(Cairn__DriveJobQueues, has_retained_since),
    offsetof(Cairn__DriveJobQueues, retained_since),
    NULL,
    NULL,
    0,             /* flags */
    0,NULL,NULL    /* reserved1,reserved2, etc */
  },
};
static const ProtobufCIntRange cairn__drive_job_queues__number_ranges[3 + 1] =
{
  { 1, 0 },
  { 60, 3 },
  { 560, 4 },
  { 0, 5 }
};
const ProtobufCMessageDescriptor cairn__drive_job_queues__descriptor =
{
  PROTOBUF_C__MESSAGE_DESCRIPTOR_MAGIC,
  NULL,NULL,NULL,NULL, /* CODE_SIZE */
  sizeof(Cairn__DriveJobQueues),
  5,
  cairn__drive_job_queues__field_descriptors,
  NULL, /* CODE_SIZE */
  3,  cairn__drive_job_queues__number_ranges,
  (ProtobufCMessageInit) cairn__drive_job_queues__init,
  NULL,NULL,NULL    /* reserved[123] */
};
