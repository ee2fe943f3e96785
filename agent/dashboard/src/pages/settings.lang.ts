import { texts } from '../i18n';

export const settings = texts(
  {
    title: 'Settings',
    lead: 'The configuration of this node. Passwords and keys are not shown.',
    reload: 'Reload files',
    reloadHow:
      'Modules and logging pick up changes after a reload. Everything else needs a restart of the agent.',
    reloaded: 'The configuration files were reloaded.',
    where:
      'Edit /etc/cloudy/cloudy.yaml and the files in conf.d next to it. Changes made in the dashboard are saved to conf.d/50-services-….yaml, one file per service.',
    modules: 'Change the settings of modules',
    denied: 'Only admins can see the settings.',
    empty: 'not set',
    all: 'Show default values',
    manual: 'Manual',
    key: 'Key',
    value: 'Value',
    from: 'Source',
    byDefault: 'Default',
    byDashboard: 'Changed in the dashboard',
    notYet: 'Restart needed',
  },
  {
    title: 'Configuració',
    lead: 'La configuració d’aquest node. No s’hi mostren les contrasenyes ni les claus.',
    reload: 'Torna a carregar els fitxers',
    reloadHow:
      'Els mòduls i el registre apliquen els canvis en tornar a carregar. Per a la resta cal reiniciar l’agent.',
    reloaded: 'S’han tornat a carregar els fitxers de configuració.',
    where:
      'Editeu /etc/cloudy/cloudy.yaml i els fitxers de conf.d que hi ha al costat. Els canvis fets al tauler es desen a conf.d/50-services-….yaml, un fitxer per servei.',
    modules: 'Canvia la configuració dels mòduls',
    denied: 'Només els administradors poden veure la configuració.',
    empty: 'sense definir',
    all: 'Mostra els valors per defecte',
    manual: 'Manual',
    key: 'Clau',
    value: 'Valor',
    from: 'Origen',
    byDefault: 'Per defecte',
    byDashboard: 'Canviat al tauler',
    notYet: 'Cal reiniciar',
  },
  {
    title: 'Configuración',
    lead: 'La configuración de este nodo. No se muestran las contraseñas ni las claves.',
    reload: 'Volver a cargar los archivos',
    reloadHow:
      'Los módulos y el registro aplican los cambios al volver a cargar. Para lo demás hay que reiniciar el agente.',
    reloaded: 'Se han vuelto a cargar los archivos de configuración.',
    where:
      'Edite /etc/cloudy/cloudy.yaml y los archivos de conf.d que hay al lado. Los cambios hechos en el panel se guardan en conf.d/50-services-….yaml, un archivo por servicio.',
    modules: 'Cambiar la configuración de los módulos',
    denied: 'Solo los administradores pueden ver la configuración.',
    empty: 'sin definir',
    all: 'Mostrar los valores predeterminados',
    manual: 'Manual',
    key: 'Clave',
    value: 'Valor',
    from: 'Origen',
    byDefault: 'Predeterminado',
    byDashboard: 'Cambiado en el panel',
    notYet: 'Hay que reiniciar',
  },
);
