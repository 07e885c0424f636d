{{- if .Values.office.url }}
{{- if not .Values.ingress.enabled }}{{ fail "office.url needs ingress.enabled" }}{{ end }}
{{- $name := print .Release.Name "-office" }}
{{- $address := urlParse .Values.office.url }}
{{- $labels := dict "app.kubernetes.io/name" "collabora" "app.kubernetes.io/instance" .Release.Name | toJson }}
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ $name }}
  labels: {{ $labels }}
spec:
  # All users of a document must reach the same editor.
  replicas: 1
  strategy: { type: Recreate }
  selector:
    matchLabels: {{ $labels }}
  template:
    metadata:
      labels: {{ $labels }}
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      # The editor saves its open documents before it ends.
      terminationGracePeriodSeconds: 60
      containers:
        - name: collabora
          image: {{ quote .Values.office.image }}
          env:
            - { name: aliasgroup1, value: {{ quote .Values.url }} }
            - { name: server_name, value: {{ quote $address.host }} }
            - { name: extra_params, value: "--o:ssl.enable=false --o:ssl.termination=true" }
          readinessProbe:
            httpGet: { path: /hosting/discovery, port: 9980 }
---
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}
  labels: {{ $labels }}
spec:
  selector: {{ $labels }}
  ports:
    - { name: http, port: 9980 }
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: {{ $name }}
  labels: {{ $labels }}
  annotations: {{- toYaml .Values.ingress.annotations | nindent 4 }}
spec:
  {{- with .Values.ingress.className }}
  ingressClassName: {{ quote . }}
  {{- end }}
  tls:
    - hosts: [{{ quote $address.hostname }}]
      secretName: {{ .Values.office.tlsSecret | default (print $name "-tls") | quote }}
  rules:
    - host: {{ quote $address.hostname }}
      http:
        paths:
          - path: /
            pathType: Prefix
            backend:
              service: { name: {{ $name }}, port: { number: 9980 } }
{{- end }}
