# Name the role so that readers know who performs an action.
extends: existence
message: "Name the role, such as user, administrator or client, instead of '%s'."
level: error
ignorecase: true
tokens:
  - somebody
  - someone
  - nobody
  - no one
  - whoever
  - whom
