/** Has the browser make and use passkeys; what it answers is passed on as the JSON of WebAuthn. */

/** Browsers have them for a name with a padlock, and not for an address. */
export const hasPasskeys = 'PublicKeyCredential' in window && !/^[\d.]+$|:/.test(location.hostname);

const bytes = (text: string) =>
  Uint8Array.from(atob(text.replace(/-/g, '+').replace(/_/g, '/')), (letter) =>
    letter.charCodeAt(0),
  );

const text = (buffer: ArrayBuffer) =>
  btoa(String.fromCharCode(...new Uint8Array(buffer)))
    .replace(/\+/g, '-')
    .replace(/\//g, '_')
    .replace(/=/g, '');

/** Returns nothing if the person has called it off: the browser has told them the rest. */
async function answer(
  asked: Promise<Credential | null>,
  parts: string[],
): Promise<string | undefined> {
  const key = (await asked.catch((error: unknown) => {
    if (error instanceof DOMException && error.name === 'NotAllowedError') return null;
    throw error;
  })) as PublicKeyCredential | null;
  if (!key) return undefined;
  const given = key.response as unknown as Record<string, ArrayBuffer>;
  const response = Object.fromEntries(
    ['clientDataJSON', ...parts].map((name) => [name, text(given[name]!)]),
  );
  return JSON.stringify({
    id: key.id,
    rawId: key.id,
    type: key.type,
    response,
    clientExtensionResults: {},
  });
}

export function sign(challenge: string) {
  const publicKey = { challenge: bytes(challenge), userVerification: 'required' } as const;
  return answer(navigator.credentials.get({ publicKey }), ['authenticatorData', 'signature']);
}

export function make(challenge: string, name: string, displayName: string) {
  const publicKey: PublicKeyCredentialCreationOptions = {
    challenge: bytes(challenge),
    rp: { name: 'Cloudy' },
    // With the id of an earlier one, a device would replace that before the node has taken this.
    user: { id: crypto.getRandomValues(new Uint8Array(16)), name, displayName },
    // ES256, EdDSA, RS256.
    pubKeyCredParams: [-7, -8, -257].map((alg) => ({ type: 'public-key', alg })),
    authenticatorSelection: { residentKey: 'required', userVerification: 'required' },
  };
  return answer(navigator.credentials.create({ publicKey }), ['attestationObject']);
}
