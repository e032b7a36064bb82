# expect: 3:33: receivers.tickets.address: "tocsin.command.ack" is one of Tocsin's own addresses; choose one such as acme.tickets
receivers:
  tickets: {type: bus, address: tocsin.command.ack}
