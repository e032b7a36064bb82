# expect: 3:27: maintenance.backup.days: "sunny" is not a day; allowed: mon, tue, wed, thu, fri, sat, sun, holiday
maintenance:
  backup: {from: "22:00", days: [sunny], to: "23:00", matchers: [node=n1]}
