// Has the device sign the node's challenge, and sends that with the form of the button.
const button = document.querySelector('[data-challenge]');
const bytes = (text) => Uint8Array.from(atob(text.replace(/-/g, '+').replace(/_/g, '/')), (c) => c.charCodeAt(0));
const text = (buffer) => btoa(String.fromCharCode(...new Uint8Array(buffer))).replace(/[+]/g, '-').replace(/[/]/g, '_').replace(/=/g, '');
button.hidden = !window.PublicKeyCredential;
button.addEventListener('click', async () => {
  const publicKey = { challenge: bytes(button.dataset.challenge), userVerification: 'required' };
  // The browser itself says why there is none.
  const key = await navigator.credentials.get({ publicKey }).catch(() => null);
  if (!key) return;
  const parts = ['clientDataJSON', 'authenticatorData', 'signature'].map((name) => [name, text(key.response[name])]);
  const answer = { id: key.id, rawId: key.id, type: key.type, response: Object.fromEntries(parts), clientExtensionResults: {} };
  button.form.passkey.value = JSON.stringify(answer);
  const remember = document.querySelector('[name=remember]:checked');
  if (remember) button.form.append(remember);
  button.form.submit();
});
