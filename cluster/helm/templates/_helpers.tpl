{{- define "cairn.labels" -}}
app.kubernetes.io/name: cairn
app.kubernetes.io/instance: {{ .Release.Name }}
{{- end }}

{{- define "cairn.secret" -}}
{{ .Values.existingSecret | default (print .Release.Name "-cluster") }}
{{- end }}

{{/* What the nodes and the job have in common. */}}
{{- define "cairn.pod" -}}
serviceAccountName: {{ .Release.Name }}
# Service links would set variables such as CAIRN_PORT, which Cairn rejects as unknown.
enableServiceLinks: false
imagePullSecrets: [{{ range .Values.image.pullSecrets }}{ name: {{ quote . }} }, {{ end }}]
securityContext:
  runAsNonRoot: true
  runAsUser: 7400
  runAsGroup: 7400
  fsGroup: 7400
  # Otherwise each start would make the private keys readable for the group.
  fsGroupChangePolicy: OnRootMismatch
  seccompProfile: { type: RuntimeDefault }
{{- end }}

{{/* It ends in the list of variables. None depends on `replicas`, so scaling restarts no pod. */}}
{{- define "cairn.container" -}}
{{- $name := .Release.Name -}}
image: {{ quote .Values.image.name }}
imagePullPolicy: {{ .Values.image.pullPolicy }}
terminationMessagePolicy: FallbackToLogsOnError
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities: { drop: [ALL] }
env:
  - { name: PEERS, value: "{{ range until 3 }}{{ if . }},{{ end }}{{ $name }}-{{ . }}.{{ $name }}-nodes:7402{{ end }}" }
  - { name: FOUNDER, value: {{ $name }}-0 }
  - { name: SHARED, value: {{ include "cairn.secret" . | quote }} }
{{- end }}
