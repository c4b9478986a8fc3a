{{/* Name of the StatefulSet. That of the CronJob has 7 more characters, and may have 52. */}}
{{- define "holdfast.name" -}}
{{- $name := contains "holdfast" .Release.Name | ternary .Release.Name (print .Release.Name "-holdfast") -}}
{{- if not (regexMatch "^[a-z][-a-z0-9]{0,44}$" $name) -}}
{{- fail (printf "the name '%s' must begin with a letter, and have at most 45 letters, digits and '-'; choose another release name" $name) -}}
{{- end -}}
{{- $name -}}
{{- end }}

{{- define "holdfast.clientHost" -}}
{{ include "holdfast.name" . }}.{{ .Release.Namespace }}.svc
{{- end }}

{{- define "holdfast.nodeDomain" -}}
{{ include "holdfast.name" . }}-nodes.{{ .Release.Namespace }}.svc.{{ .Values.clusterDomain }}
{{- end }}

{{- define "holdfast.release" -}}
app.kubernetes.io/name: holdfast
app.kubernetes.io/instance: {{ quote .Release.Name }}
{{- end }}

{{- define "holdfast.nodeLabels" -}}
{{ include "holdfast.release" . }}
app.kubernetes.io/component: node
{{- end }}

{{/* Takes the root and the suffix of the name. Ends with the labels, so that a caller can add some. */}}
{{- define "holdfast.metadata" -}}
{{- $root := first . -}}
metadata:
  name: {{ include "holdfast.name" $root }}{{ last . }}
  namespace: {{ quote $root.Release.Namespace }}
  labels:
    {{- include "holdfast.release" $root | nindent 4 }}
    app.kubernetes.io/managed-by: {{ $root.Release.Service }}
{{- end }}

{{- define "holdfast.tlsSecret" -}}
{{ .Values.tls.secret | default (print (include "holdfast.name" .) "-tls") | quote }}
{{- end }}

{{- define "holdfast.raftSecret" -}}
{{- if .Values.tls.raft.issuerRef }}{{ include "holdfast.name" . }}-raft-tls
{{- else if .Values.tls.raft.secret }}{{ quote .Values.tls.raft.secret }}
{{- else }}{{ include "holdfast.tlsSecret" . }}
{{- end }}
{{- end }}

{{/* The ConfigMap with the CAs of each port that has one. */}}
{{- define "holdfast.caBundles" -}}
{{- $tls := .Values.tls -}}
{{- if not .Values.insecure }}
{{- with $tls.caConfigMap }}
client: {{ quote . }}
{{- end }}
{{- with $tls.raft.caConfigMap | default (or $tls.raft.secret $tls.raft.issuerRef | empty | ternary $tls.caConfigMap "") }}
raft: {{ quote . }}
{{- end }}
{{- end }}
{{- end }}

{{/*
The cluster version that an upgrade keeps until the operator raises config.max-version; empty if there is none.
The chart of 0.3 has the version 8, and no annotation.
*/}}
{{- define "holdfast.heldVersion" -}}
{{- $installed := lookup "v1" "ConfigMap" .Release.Namespace (include "holdfast.name" .) -}}
{{- $latest := .Chart.Annotations.clusterVersion -}}
{{- $kept := dig "metadata" "annotations" "holdfast/cluster-version" (empty $installed | ternary $latest "8") $installed -}}
{{- $version := get (.Values.config | default dict) "max-version" | default $kept | int -}}
{{- if lt 0 $version | and (lt $version (int $latest)) }}{{ $version }}{{ end -}}
{{- end }}

{{/* The configuration without its nodes. */}}
{{- define "holdfast.settings" -}}
{{- $tls := .Values.tls -}}
{{- if ne 1 (list $tls.secret $tls.issuerRef .Values.insecure | compact | len) -}}
{{- fail "set exactly one of tls.secret, tls.issuerRef and insecure" -}}
{{- end -}}
{{- if lt 1 (list $tls.raft.secret $tls.raft.issuerRef .Values.insecure | compact | len) -}}
{{- fail "set at most one of tls.raft.secret, tls.raft.issuerRef and insecure" -}}
{{- end -}}
{{- $settings := dict "cluster" (include "holdfast.name" .) "insecure" (not (empty .Values.insecure)) -}}
{{- if not .Values.insecure -}}
{{- $ports := dict -}}
{{- $bundles := include "holdfast.caBundles" . | fromYaml -}}
{{- range $port, $volume := dict "client" "client" "http" "client" "raft" "raft" -}}
{{- $folder := printf "/tls/%s/" $volume -}}
{{- $ca := hasKey $bundles $volume | ternary (printf "/tls/%s-ca/" $volume) $folder -}}
{{- $_ := set $ports $port (dict "certificate" (print $folder "tls.crt") "key" (print $folder "tls.key") "ca" (print $ca "ca.crt")) -}}
{{- end -}}
{{- $_ := set $settings "tls" $ports -}}
{{- end -}}
{{- with include "holdfast.heldVersion" . -}}
{{- $_ := set $settings "max-version" (int .) -}}
{{- end -}}
{{- if .Values.service.http -}}
{{- $host := include "holdfast.clientHost" . -}}
{{- $hosts := list (include "holdfast.name" .) (trimSuffix ".svc" $host) $host (print $host "." .Values.clusterDomain) -}}
{{- $_ := set $settings "http-api" (dict "enabled" true "hosts" (join ", " $hosts)) -}}
{{- end -}}
{{- $settings = mergeOverwrite $settings (.Values.config | default dict) -}}
{{- /* The default of the chart's own image is left out, so that dropping it later restarts no pod. */ -}}
{{- $isOwnImage := eq (.Values.image.tag | default .Chart.AppVersion) .Chart.AppVersion -}}
{{- if and $isOwnImage (eq (get $settings "max-version" | toString) .Chart.Annotations.clusterVersion) -}}
{{- $_ := unset $settings "max-version" -}}
{{- end -}}
{{- toYaml $settings -}}
{{- end }}

{{/* Fields of each pod. */}}
{{- define "holdfast.pod" -}}
automountServiceAccountToken: false
enableServiceLinks: false
securityContext: {{ toJson .Values.podSecurityContext }}
{{- with .Values.image.pullSecrets }}
imagePullSecrets: {{ toJson . }}
{{- end }}
{{- range $key, $value := pick .Values "nodeSelector" "tolerations" "priorityClassName" }}
{{- if $value }}
{{ $key }}: {{ toJson $value }}
{{- end }}
{{- end }}
{{- end }}

{{/* Fields of each container. */}}
{{- define "holdfast.container" -}}
{{- if regexMatch "^[^@]*:[^/@]*$" (.Values.image.repository | default "") -}}
{{- fail "image.repository ends with a tag; move the tag to image.tag" -}}
{{- end -}}
image: "{{ required "set image.repository to the repository to which you have pushed the image" .Values.image.repository }}:{{ .Values.image.tag | default .Chart.AppVersion }}"
imagePullPolicy: {{ .Values.image.pullPolicy }}
terminationMessagePolicy: FallbackToLogsOnError
securityContext:
  readOnlyRootFilesystem: true
  allowPrivilegeEscalation: false
  capabilities: {drop: [ALL]}
{{- end }}

{{/* Command that only waits. The first process of a container ignores SIGTERM unless it has a handler. */}}
{{- define "holdfast.idle" -}}
[sh, -c, 'trap "exit 0" TERM; sleep infinity & wait']
{{- end }}
