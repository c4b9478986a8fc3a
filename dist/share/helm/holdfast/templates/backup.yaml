{{- if .Values.backup.claim }}
{{- $name := include "holdfast.name" . -}}
apiVersion: batch/v1
kind: CronJob
{{ include "holdfast.metadata" (list . "-backup") }}
spec:
  schedule: {{ quote .Values.backup.schedule }}
  suspend: {{ .Values.maintenance }}
  concurrencyPolicy: Forbid
  startingDeadlineSeconds: 600
  jobTemplate:
    spec:
      backoffLimit: 3
      # The limit of `holdfast backup`. Without it, a job that cannot start would block all later ones.
      activeDeadlineSeconds: 21600
      template:
        metadata:
          labels:
            {{- include "holdfast.release" . | nindent 12 }}
            app.kubernetes.io/component: backup
        spec:
          {{- include "holdfast.pod" . | nindent 10 }}
          restartPolicy: Never
          containers:
            - name: backup
              {{- include "holdfast.container" . | nindent 14 }}
              command:
                - holdfast-backup
                - {{ $name }}
                - {{ quote .Values.backup.keep }}
                - --endpoints={{ include "holdfast.clientHost" . }}:4501
                - {{ empty .Values.insecure | ternary "--ca=/tls/ca.crt" "--insecure" }}
              {{- with .Values.backup.tokenSecret }}
              env: [{name: HOLDFAST_TOKEN, valueFrom: {secretKeyRef: {name: {{ quote . }}, key: token}}}]
              {{- end }}
              resources: {{ toJson .Values.backup.resources }}
              volumeMounts:
                - {name: backups, mountPath: /backups}
                - {name: tmp, mountPath: /tmp}
                - {name: bin, mountPath: /usr/local/bin, readOnly: true}
                {{- if not .Values.insecure }}
                - {name: ca, mountPath: /tls, readOnly: true}
                {{- end }}
          volumes:
            - {name: backups, persistentVolumeClaim: {claimName: {{ quote .Values.backup.claim }}}}
            - {name: tmp, emptyDir: {}}
            - {name: bin, configMap: {name: {{ $name }}-bin, defaultMode: 0555}}
            {{- if not .Values.insecure }}
            - name: ca
              {{- with .Values.tls.caConfigMap }}
              configMap: {name: {{ quote . }}}
              {{- else }}
              secret: {secretName: {{ include "holdfast.tlsSecret" . }}, items: [{key: ca.crt, path: ca.crt}]}
              {{- end }}
            {{- end }}
{{- if .Values.maintenance }}
---
# Gives access to the backups. The pods of the nodes cannot mount the claim, because most volumes allow only one machine.
apiVersion: v1
kind: Pod
{{ include "holdfast.metadata" (list . "-backups") }}
spec:
  {{- include "holdfast.pod" . | nindent 2 }}
  containers:
    - name: backups
      {{- include "holdfast.container" . | nindent 6 }}
      command: {{ include "holdfast.idle" . }}
      resources: {{ toJson .Values.backup.resources }}
      volumeMounts: [{name: backups, mountPath: /backups, readOnly: true}]
  volumes: [{name: backups, persistentVolumeClaim: {claimName: {{ quote .Values.backup.claim }}}}]
{{- end }}
{{- end }}
