section: receivers
kinds:
  sms:
    about: by a gateway
    include: [message]
    keys:
      url: {type: url, secret: true, example: "https://sms.example.org/send", required: write the gateway's address, about: takes the messages}
      to: {example: "+43123456", required: write a phone number, about: the phone number}
