apiVersion: policy/v1
kind: PodDisruptionBudget
{{ include "holdfast.metadata" (list . "") }}
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      {{- include "holdfast.nodeLabels" . | nindent 6 }}
