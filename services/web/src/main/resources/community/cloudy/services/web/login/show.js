// Shows the password while the box is ticked.
const show = document.querySelector('.show');
const { form } = show.control;
show.hidden = false;
show.addEventListener('change', () => (form.password.type = show.control.checked ? 'text' : 'password'));
// Browsers remember what text fields have sent.
form.addEventListener('submit', () => (form.password.type = 'password'));
