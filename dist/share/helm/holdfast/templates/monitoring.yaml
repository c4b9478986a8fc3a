{{- if .Values.monitoring.serviceMonitor }}
---
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
{{ include "holdfast.metadata" (list . "") }}
    {{- with .Values.monitoring.labels }}{{ toYaml . | nindent 4 }}{{ end }}
spec:
  # The alerts expect the job "holdfast".
  jobLabel: app.kubernetes.io/name
  selector:
    matchLabels:
      {{- include "holdfast.nodeLabels" . | nindent 6 }}
  endpoints:
    - port: http
      path: /metrics
      interval: {{ .Values.monitoring.interval }}
      # The name of a pod stays when its address changes.
      relabelings: [{action: replace, sourceLabels: [__meta_kubernetes_pod_name], targetLabel: instance}]
      {{- if not .Values.insecure }}
      scheme: https
      tlsConfig:
        serverName: {{ include "holdfast.clientHost" . }}
        {{- with .Values.tls.caConfigMap }}
        ca: {configMap: {name: {{ quote . }}, key: ca.crt}}
        {{- else }}
        ca: {secret: {name: {{ include "holdfast.tlsSecret" . }}, key: ca.crt}}
        {{- end }}
      {{- end }}
      {{- with .Values.monitoring.tokenSecret }}
      authorization: {credentials: {name: {{ quote . }}, key: token}}
      {{- end }}
{{- end }}
{{- if .Values.monitoring.alerts }}
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
{{ include "holdfast.metadata" (list . "") }}
    {{- with .Values.monitoring.labels }}{{ toYaml . | nindent 4 }}{{ end }}
spec:
  {{- /* A copy of docs/operations/alerts.yaml, because a chart cannot read files outside its folder. */}}
  {{- .Files.Get "files/alerts.yaml" | nindent 2 }}
{{- end }}
