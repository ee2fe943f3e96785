// Only the browser knows the #fragment of the link that led here; it follows redirects from a form's address.
for (const each of document.querySelectorAll('form[action="/.cloudy/login"]')) each.action += location.hash;

// Shows the password while the box is ticked.
const show = document.querySelector('.show');
if (show) {
  const { form } = show.control;
  show.hidden = false;
  show.addEventListener('change', () => (form.password.type = show.control.checked ? 'text' : 'password'));
  // Browsers remember what text fields have sent.
  form.addEventListener('submit', () => (form.password.type = 'password'));
}
