# Drains and removes the nodes whose pods are about to go. If that is refused, so is the upgrade.
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ .Release.Name }}-resize
  labels: {{- include "cairn.labels" . | nindent 4 }}
  annotations:
    helm.sh/hook: pre-upgrade,pre-rollback
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
    helm.sh/hook-output-log-policy: hook-failed
spec:
  backoffLimit: 0
  template:
    spec:
      {{- include "cairn.pod" . | nindent 6 }}
      restartPolicy: Never
      containers:
        - name: resize
          args: [resize, {{ quote .Values.replicas }}]
          {{- include "cairn.container" . | nindent 10 }}
{{- if .Capabilities.APIVersions.Has "admissionregistration.k8s.io/v1/ValidatingAdmissionPolicy" }}
---
# `kubectl scale` would drain nothing. Scaling to 0 only stops the cluster, and stays allowed.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: {{ .Release.Name }}.{{ .Release.Namespace }}
  labels: {{- include "cairn.labels" . | nindent 4 }}
spec:
  matchConstraints:
    namespaceSelector:
      matchLabels: { kubernetes.io/metadata.name: {{ .Release.Namespace }} }
    resourceRules:
      - apiGroups: [apps]
        apiVersions: [v1]
        operations: [UPDATE]
        resources: [statefulsets/scale]
        resourceNames: [{{ .Release.Name }}]
  validations:
    - expression: "!has(object.spec.replicas) || object.spec.replicas in [0, {{ .Values.replicas }}]"
      message: change the number of nodes with `helm upgrade --set replicas=N`, which drains those that leave
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: {{ .Release.Name }}.{{ .Release.Namespace }}
  labels: {{- include "cairn.labels" . | nindent 4 }}
spec:
  policyName: {{ .Release.Name }}.{{ .Release.Namespace }}
  validationActions: [Deny]
{{- end }}
