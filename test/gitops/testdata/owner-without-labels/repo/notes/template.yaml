{{ if .Values.notes }}
notes: [
{{ end }}
