// Shows the times of the page in the browser's time zone; without scripts they stay in UTC.
for (const time of document.querySelectorAll('time')) {
  const at = new Date(time.dateTime);
  const day = at.toDateString() === new Date().toDateString() ? {} : { day: 'numeric', month: 'short' };
  time.textContent = at.toLocaleString([], { ...day, hour: '2-digit', minute: '2-digit', timeZoneName: 'short' });
}
// A reload then asks for the present state, and does not send the last response again.
history.replaceState(null, '', location.href);
