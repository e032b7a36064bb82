# expect: 2:1: watchdog.needs_delivery: unknown key; a dot stands for a level, so indent needs_delivery below watchdog, or write watchdog: {needs_delivery: false}
watchdog.needs_delivery: false
