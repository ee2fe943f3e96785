import { texts } from 'cloudy/i18n';

export const access = texts(
  {
    title: 'Who may open it',
    everybody: 'Everybody, also without an account',
    people: 'Everybody with an account here',
    some: 'Only some people',
    logins: 'Usernames',
    loginsHint: 'With spaces between them.',
    groups: 'Groups',
    groupsHint: 'One per line: viewer, operator, admin, or the name of a group in the directory.',
    around:
      'The port of this app is open on the network, too, and nobody is asked there. Write 127.0.0.1: before it in the file.',
    nobody: 'Name at least one person or group.',
    save: 'Save',
    saved: 'Saved',
  },
  {
    title: 'Qui ho pot obrir',
    everybody: 'Tothom, també sense compte',
    people: 'Tothom que té un compte aquí',
    some: 'Només algunes persones',
    logins: 'Noms d’usuari',
    loginsHint: 'Amb espais entre ells.',
    groups: 'Grups',
    groupsHint: 'Un per línia: viewer, operator, admin o el nom d’un grup del directori.',
    around:
      'El port d’aquesta aplicació també està obert a la xarxa, i allà no es pregunta a ningú. Escriu 127.0.0.1: al davant, al fitxer.',
    nobody: 'Indica com a mínim una persona o un grup.',
    save: 'Desa',
    saved: 'Desat',
  },
  {
    title: 'Quién puede abrirlo',
    everybody: 'Todos, también sin cuenta',
    people: 'Todos los que tienen una cuenta aquí',
    some: 'Solo algunas personas',
    logins: 'Nombres de usuario',
    loginsHint: 'Con espacios entre ellos.',
    groups: 'Grupos',
    groupsHint: 'Uno por línea: viewer, operator, admin o el nombre de un grupo del directorio.',
    around:
      'El puerto de esta aplicación también está abierto en la red, y allí no se pregunta a nadie. Escribe 127.0.0.1: delante, en el archivo.',
    nobody: 'Indica al menos una persona o un grupo.',
    save: 'Guardar',
    saved: 'Guardado',
  },
);
