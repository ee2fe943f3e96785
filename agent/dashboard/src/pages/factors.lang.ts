import { texts } from '../i18n';

export const factors = texts(
  {
    title: 'Passkeys and codes',
    lead: 'With one of these, a stolen password is not enough to get in.',
    lacking:
      'On this node, admins can only look until they have one. Sign in again after adding it.',
    passkey: 'Passkey',
    code: 'App with codes',
    unused: 'not used yet',
    addPasskey: 'Add a passkey',
    addCode: 'Add an app with codes',
    needsName:
      'Passkeys can be added where you open this page by its name, with a padlock. An admin turns that on in the settings of the reverse proxy.',
    scan: 'Scan this with an authenticator app, or type the key into it:',
    shows: 'The code it shows',
    where: 'Which device is it on?',
    yours: 'Your password, to confirm',
    add: 'Add',
    remove: 'Remove',
    added: 'Added. You are signed out on other devices.',
    require: 'Admins must have one',
    lost: 'Who has lost theirs?',
    reset: 'Reset',
    resetLoses: (name: string) =>
      `${name} signs in with the password alone, and has a day to add a new one.`,
    devices: 'Passwords for devices',
    devicesLead:
      'For apps on phones, TVs and WebDAV, which cannot pass a sign-in page. One opens your sites, and never this dashboard.',
    device: 'Which device is it for?',
    make: 'Create password',
    made: 'Type it into the app now, with your username: it is not shown again.',
    inAddress:
      'If the app has a sign-in of its own, add this to the address of its server instead:',
    revokeLoses: (name: string) => `${name} is locked out at once.`,
  },
  {
    title: 'Claus d’accés i codis',
    lead: 'Amb una d’aquestes, una contrasenya robada no basta per a entrar.',
    lacking:
      'En aquest node, els administradors només poden mirar fins que en tenen una. Torneu a iniciar la sessió després d’afegir-la.',
    passkey: 'Clau d’accés',
    code: 'Aplicació de codis',
    unused: 'encara no s’ha fet servir',
    addPasskey: 'Afegeix una clau d’accés',
    addCode: 'Afegeix una aplicació de codis',
    needsName:
      'Podeu afegir claus d’accés quan obriu aquesta pàgina pel seu nom, amb cadenat. Un administrador ho activa a la configuració del proxy invers.',
    scan: 'Escanegeu-ho amb una aplicació d’autenticació, o escriviu-hi la clau:',
    shows: 'El codi que mostra',
    where: 'A quin dispositiu és?',
    yours: 'La vostra contrasenya, per a confirmar',
    add: 'Afegeix',
    remove: 'Elimina',
    added: 'Afegida. S’ha tancat la sessió als altres dispositius.',
    require: 'Els administradors n’han de tenir una',
    lost: 'Qui ha perdut la seva?',
    reset: 'Restableix',
    resetLoses: (name) =>
      `${name} entra només amb la contrasenya, i té un dia per a afegir-ne una de nova.`,
    devices: 'Contrasenyes de dispositiu',
    devicesLead:
      'Per a aplicacions del mòbil, del televisor i WebDAV, que no poden passar per una pàgina d’inici de sessió. Obren els vostres llocs web, però mai aquest tauler.',
    device: 'Per a quin dispositiu és?',
    make: 'Crea la contrasenya',
    made: 'Escriviu-la ara a l’aplicació, amb el vostre nom d’usuari: no es tornarà a mostrar.',
    inAddress: 'Si l’aplicació té un inici de sessió propi, afegiu això a l’adreça del servidor:',
    revokeLoses: (name) => `${name} deixa de poder entrar ara mateix.`,
  },
  {
    title: 'Llaves de acceso y códigos',
    lead: 'Con una de estas, una contraseña robada no basta para entrar.',
    lacking:
      'En este nodo, los administradores solo pueden mirar hasta que tienen una. Vuelva a iniciar sesión después de añadirla.',
    passkey: 'Llave de acceso',
    code: 'Aplicación de códigos',
    unused: 'aún no se ha usado',
    addPasskey: 'Añadir una llave de acceso',
    addCode: 'Añadir una aplicación de códigos',
    needsName:
      'Puede añadir llaves de acceso cuando abre esta página por su nombre, con candado. Un administrador lo activa en los ajustes del proxy inverso.',
    scan: 'Escanéelo con una aplicación de autenticación, o escriba en ella la clave:',
    shows: 'El código que muestra',
    where: '¿En qué dispositivo está?',
    yours: 'Su contraseña, para confirmar',
    add: 'Añadir',
    remove: 'Quitar',
    added: 'Añadida. Se ha cerrado la sesión en los demás dispositivos.',
    require: 'Los administradores deben tener una',
    lost: '¿Quién ha perdido la suya?',
    reset: 'Restablecer',
    resetLoses: (name) =>
      `${name} entra solo con la contraseña, y tiene un día para añadir una nueva.`,
    devices: 'Contraseñas de dispositivo',
    devicesLead:
      'Para aplicaciones del móvil, del televisor y WebDAV, que no pueden pasar por una página de inicio de sesión. Abren sus sitios web, pero nunca este panel.',
    device: '¿Para qué dispositivo es?',
    make: 'Crear contraseña',
    made: 'Escríbala ahora en la aplicación, con su nombre de usuario: no se volverá a mostrar.',
    inAddress:
      'Si la aplicación tiene su propio inicio de sesión, añada esto a la dirección del servidor:',
    revokeLoses: (name) => `${name} deja de poder entrar ahora mismo.`,
  },
);
