# expect: 5:5: unknown key "\u001b[31mat"; allowed here: at, routes, takeover, away, send, every, ack, unack, escalate, resolve, silence, restart, expect
cases:
- name: "a\e[31m"
  timeline:
  - "\e[31mat": 1s
    at: 0s
    expect: {alerts: []}
