import { texts } from '../i18n';

export const profile = texts(
  {
    title: 'Name and email',
    display: 'Full name',
    mail: 'Email address',
    mailHint: 'The box forwards mail from apps to this address.',
    saved: 'Name and email saved',
    missing: 'Add your email address to get mail from apps',
  },
  {
    title: 'Nom i correu',
    display: 'Nom complet',
    mail: 'Adreça de correu',
    mailHint: 'L’equip reenvia el correu de les aplicacions a aquesta adreça.',
    saved: 'S’han desat el nom i el correu',
    missing: 'Afegiu la vostra adreça per rebre el correu de les aplicacions',
  },
  {
    title: 'Nombre y correo',
    display: 'Nombre completo',
    mail: 'Dirección de correo',
    mailHint: 'El equipo reenvía el correo de las aplicaciones a esta dirección.',
    saved: 'Nombre y correo guardados',
    missing: 'Añada su dirección para recibir el correo de las aplicaciones',
  },
);
