# The keys of calls and SMS. The head of io/tocsin/config/keys.yaml explains the attributes.
before: push
keys:
  phone:
    about: Calls and SMS to the people under oncall.people.
    skippable: true
    reload: true
    keys:
      provider: {one_of: [twilio], default: twilio, example: twilio, about: the service}
      account_sid:
        {pattern: 'AC[0-9a-fA-F]{32}', example: AC00000000000000000000000000000000, about: of the account at Twilio,
         required: write the Account SID of Twilio's console, invalid: "is no Account SID; write AC and 32 hexadecimal digits"}
      auth_token:
        {secret: true, about: "logs in, and proves Twilio's callbacks; required unless there is an API key and callback_url is none"}
      api_key_sid:
        {pattern: 'SK[0-9a-fA-F]{32}', example: SK00000000000000000000000000000000, about: logs in instead of auth_token,
         invalid: "is no SID of an API key; write SK and 32 hexadecimal digits"}
      api_key_secret: {secret: true, about: of api_key_sid}
      from:
        {type: phone, pattern: '\+[1-9][0-9]{6,14}', example: "+15551234567", about: "a number of the account; required for calls, and for SMS
         that have no sender of their own",
         invalid: '{value} is no phone number; write + and the digits from the country code on, such as "+15551234567"'}
      sms_from:
        {type: phone, pattern: '\+[1-9][0-9]{6,14}|(?=.*[A-Za-z])[A-Za-z0-9 &_+-]{1,11}', example: Tocsin, otherwise: from,
         about: "the sender of SMS: a number of the account, or a name, which takes no replies",
         invalid: '{value} is no sender; write a number such as "+15551234567", or a name of at most 11 letters a to z, digits and blanks'}
      messaging_service_sid:
        {pattern: 'MG[0-9a-fA-F]{32}', example: MG00000000000000000000000000000000, about: "sends the SMS, and chooses their sender
         unless sms_from is set", invalid: "is no SID of a messaging service; write MG and 32 hexadecimal digits"}
      link:
        {example: "https://tocsin.example.org", words: [none], otherwise: http.link, about: "where phones reach Tocsin; none: an SMS has
         no link"}
      callback_url:
        {example: "https://hooks.example.org", words: [none], otherwise: link, about: "where the provider reaches Tocsin; none: keys and replies do
         not work"}
      calls_per_hour:
        {type: number, default: 6, min: 1, max: 200, example: 10, about: "to one person; beyond it, only critical alerts call"}
      sms_per_hour:
        {type: number, default: 20, min: 1, max: 200, example: 30, about: "to one person; the first SMS about a critical alert is
         never held back"}
      api: {type: url, default: "https://api.twilio.com", example: "https://api.dublin.ie1.twilio.com", about: of the provider}
