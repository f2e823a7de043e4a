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
status:
  findings: 2
  tokens: 1191
  cost: "0.0021"
  model: claude-haiku-4-5
  hypotheses:
  - cause: The image is based on an outdated Debian release. Update nginx to 1.27.
    confidence: 90
    rationale: Both vulnerabilities are in base image packages and have fixed versions.
    recommendedAction: ProposePullRequest
  conditions:
  - type: Ready
    status: "True"
    reason: Explained
    message: The LLM returned hypotheses.
    lastTransitionTime: "2026-11-30T06:00:00Z"
