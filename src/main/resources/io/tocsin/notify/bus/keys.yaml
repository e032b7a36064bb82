# The keys of a receiver of type bus. The head of io/tocsin/config/keys.yaml explains the attributes.
section: receivers
kinds:
  bus:
    about: a verticle of yours on the event bus, see ./tocsin help guides/own-verticle
    by_label: [address]
    include: [message]
    keys:
      address: {example: acme.tickets, required: "write the address at which your verticle listens, such as acme.tickets", about: gets a request for each notification}
