apiVersion: candor.dev/v1alpha1
kind: Explanation
metadata:
  name: e0d53ae1c40b2a9f37c11
spec:
  subject: "library/nginx: 1 critical, 1 high"
  provider: Anthropic
  model: claude-haiku-4-5
  promptVersion: "3"
  request: '{"model":"claude-haiku-4-5","messages":[]}'
