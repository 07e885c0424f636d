{{- $url := required "name the address of your Cairn: --set url=https://files.example.org" .Values.url -}}
{{- $scheme := ternary "HTTP" "HTTPS" .Values.ingress.enabled -}}
{{- $proxies := ternary (join " " .Values.ingress.trustedProxies) "" .Values.ingress.enabled -}}
{{- if .Release.IsInstall }}
{{- $size := dig "data" "size" "" (lookup "v1" "Secret" .Release.Namespace (include "cairn.secret" .)) | b64dec }}
{{- if and $size (ne $size (toString .Values.replicas)) }}
{{- fail (printf "the Secret %s belongs to a cluster of %s nodes: install with replicas=%s, and change that afterwards" (include "cairn.secret" .) $size $size) }}
{{- end }}
{{- end }}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ .Release.Name }}
  labels: {{- include "cairn.labels" . | nindent 4 }}
  annotations:
    cairn/replicas: {{ quote .Values.replicas }}
spec:
  serviceName: {{ .Release.Name }}-nodes
  replicas: {{ .Values.replicas }}
  # A pod can't become ready without its peers.
  podManagementPolicy: Parallel
  minReadySeconds: 5
  selector:
    matchLabels: {{- include "cairn.labels" . | nindent 6 }}
  template:
    metadata:
      labels: {{- include "cairn.labels" . | nindent 8 }}
    spec:
      {{- include "cairn.pod" . | nindent 6 }}
      terminationGracePeriodSeconds: 60
      {{- if eq .Values.antiAffinity "required" }}
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels: {{- include "cairn.labels" . | nindent 18 }}
      {{- end }}
      topologySpreadConstraints:
        {{- range list "topology.kubernetes.io/zone" "kubernetes.io/hostname" }}
        - topologyKey: {{ . }}
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: {{- include "cairn.labels" $ | nindent 14 }}
        {{- end }}
      containers:
        - name: node
          {{- include "cairn.container" . | nindent 10 }}
            - { name: POD, valueFrom: { fieldRef: { fieldPath: metadata.name } } }
            - { name: MACHINE, valueFrom: { fieldRef: { fieldPath: spec.nodeName } } }
            - { name: CAIRN_ADVERTISE, value: "$(POD).{{ .Release.Name }}-nodes" }
            - { name: CAIRN_CLIENT_PLAIN, value: {{ quote .Values.ingress.enabled }} }
            - { name: CAIRN_METRICS_LISTEN, value: "0.0.0.0:7404" }
            - { name: CAIRN_SET, value: "cluster.url={{ $url }},cluster.trusted-proxies={{ $proxies }}" }
          ports:
            - { name: clients, containerPort: 7400 }
            - { name: metrics, containerPort: 7404 }
          # A pod may wait long for its cluster, and then for its disk. A restart wouldn't help it.
          startupProbe:
            httpGet: { path: /health/live, port: clients, scheme: {{ $scheme }} }
            periodSeconds: 2
            failureThreshold: 1800
          livenessProbe:
            httpGet: { path: /health/live, port: clients, scheme: {{ $scheme }} }
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          readinessProbe:
            httpGet: { path: /health/ready, port: clients, scheme: {{ $scheme }} }
            periodSeconds: 2
            timeoutSeconds: 2
            failureThreshold: 2
          # The service keeps sending requests for a moment after a pod is told to stop.
          lifecycle:
            preStop: { exec: { command: [sleep, "5"] } }
          resources: {{- toYaml .Values.resources | nindent 12 }}
          volumeMounts:
            - { name: data, mountPath: /data }
            - { name: tmp, mountPath: /tmp }
      volumes:
        - { name: tmp, emptyDir: {} }
  volumeClaimTemplates:
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        {{- with .Values.storage.className }}
        storageClassName: {{ quote . }}
        {{- end }}
        resources:
          requests: { storage: {{ quote .Values.storage.size }} }
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ .Release.Name }}
  labels: {{- include "cairn.labels" . | nindent 4 }}
spec:
  # A file or a drive may be on any three nodes, and needs two of them.
  maxUnavailable: 1
  selector:
    matchLabels: {{- include "cairn.labels" . | nindent 6 }}
