import { texts } from 'cloudy/i18n';

export const access = texts(
  {
    friend: 'A friend’s name',
    friendHint:
      'One word. They get a link, good once, and choose their password there. They do not get the family’s apps.',
    invite: 'Invite to this app',
    title: 'Who may open it',
    everybody: 'Everybody, also without an account',
    people: 'Everybody with an account here, except tenants and friends',
    some: 'Only some people',
    logins: 'Usernames',
    loginsHint: 'One per line, such as a member of the directory who has not signed in here yet.',
    accounts: 'People',
    noAccount: 'no such account here',
    notListed: 'Somebody who is not listed',
    groups: 'Groups',
    groupsHint:
      'One per line: guest, tenant, viewer, operator, admin, or the name of a group in the directory.',
    around: 'The port of this app is open on the network, too, and nobody is asked there.',
    closed:
      'Nobody can open this app: its access rule is missing or names nobody here. Choose who may.',
    close: 'Close the port',
    reopen: 'Open the port again',
    atHome: 'Open apps on the home network',
    atHomeHow:
      'This device cannot open the app by its name. It can open at the box’s address instead, only on your home network. The connection is not encrypted: others on that network could read it, passwords too.',
    lockedOut:
      'This device cannot open the app by its name yet, so this would lock you out. Set it up under Reverse proxy first.',
    byHand: 'Write 127.0.0.1: before it in the file.',
    nobody: 'Name at least one person or group.',
    save: 'Save',
    saved: 'Saved',
  },
  {
    friend: 'Nom d’un amic o amiga',
    friendHint:
      'Una sola paraula. Rebrà un enllaç d’un sol ús, on triarà la contrasenya. No tindrà les aplicacions de la família.',
    invite: 'Convida a aquesta aplicació',
    title: 'Qui ho pot obrir',
    everybody: 'Tothom, també sense compte',
    people: 'Tothom que té un compte aquí, excepte els hostes i els amics',
    some: 'Només algunes persones',
    logins: 'Noms d’usuari',
    loginsHint:
      'Un per línia, com ara un membre del directori que encara no ha iniciat la sessió aquí.',
    accounts: 'Persones',
    noAccount: 'aquí no hi ha aquest compte',
    notListed: 'Algú que no és a la llista',
    groups: 'Grups',
    groupsHint:
      'Un per línia: guest, tenant, viewer, operator, admin o el nom d’un grup del directori.',
    around:
      'El port d’aquesta aplicació també està obert a la xarxa, i allà no es pregunta a ningú.',
    closed:
      'Ningú no pot obrir aquesta aplicació: la regla d’accés falta o no inclou ningú d’aquí. Trieu qui la pot obrir.',
    close: 'Tanca el port',
    reopen: 'Torna a obrir el port',
    atHome: 'Obre les aplicacions a la xarxa de casa',
    atHomeHow:
      'Aquest dispositiu no pot obrir l’aplicació pel nom. Es pot obrir a l’adreça de l’equip, només a la xarxa de casa. La connexió no va xifrada: altres persones d’aquesta xarxa la podrien llegir, contrasenyes incloses.',
    lockedOut:
      'Aquest dispositiu encara no pot obrir l’aplicació pel nom, i us en quedaríeu fora. Configureu-lo abans a Proxy invers.',
    byHand: 'Escriviu 127.0.0.1: al davant, al fitxer.',
    nobody: 'Indiqueu com a mínim una persona o un grup.',
    save: 'Desa',
    saved: 'Desat',
  },
  {
    friend: 'Nombre de un amigo o amiga',
    friendHint:
      'Una sola palabra. Recibirá un enlace de un solo uso, donde elegirá su contraseña. No tendrá las aplicaciones de la familia.',
    invite: 'Invitar a esta aplicación',
    title: 'Quién puede abrirlo',
    everybody: 'Todos, también sin cuenta',
    people: 'Todos los que tienen una cuenta aquí, salvo los inquilinos y los amigos',
    some: 'Solo algunas personas',
    logins: 'Nombres de usuario',
    loginsHint: 'Uno por línea, como un miembro del directorio que aún no ha iniciado sesión aquí.',
    accounts: 'Personas',
    noAccount: 'aquí no existe esa cuenta',
    notListed: 'Alguien que no está en la lista',
    groups: 'Grupos',
    groupsHint:
      'Uno por línea: guest, tenant, viewer, operator, admin o el nombre de un grupo del directorio.',
    around:
      'El puerto de esta aplicación también está abierto en la red, y allí no se pregunta a nadie.',
    closed:
      'Nadie puede abrir esta aplicación: su regla de acceso falta o no incluye a nadie de aquí. Elija quién puede.',
    close: 'Cerrar el puerto',
    reopen: 'Volver a abrir el puerto',
    atHome: 'Abrir las aplicaciones en la red de casa',
    atHomeHow:
      'Este dispositivo no puede abrir la aplicación por su nombre. Puede abrirse en la dirección del equipo, solo en la red de su casa. La conexión no va cifrada: otras personas de esa red podrían leerla, contraseñas incluidas.',
    lockedOut:
      'Este dispositivo todavía no puede abrir la aplicación por su nombre, y se quedaría sin acceso. Configúrelo antes en Proxy inverso.',
    byHand: 'Escriba 127.0.0.1: delante, en el archivo.',
    nobody: 'Indique al menos una persona o un grupo.',
    save: 'Guardar',
    saved: 'Guardado',
  },
);
