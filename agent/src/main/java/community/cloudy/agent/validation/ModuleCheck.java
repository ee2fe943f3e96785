package community.cloudy.agent.validation;

import static community.cloudy.agent.validation.ConfigFault.Severity.DROPS_SETTING;
import static community.cloudy.agent.validation.ConfigFault.Severity.NOT_SERVED;
import static community.cloudy.agent.validation.ConfigFault.Severity.WARNING;

import community.cloudy.agent.box.DeclaredPackages;
import community.cloudy.agent.config.LoadedConfig;
import community.cloudy.agent.config.ModulesConfig.ModuleConfig;
import community.cloudy.base.Message;
import community.cloudy.containers.PathTrouble;
import community.cloudy.services.spi.PathUse;
import community.cloudy.services.spi.PortUse;
import community.cloudy.services.spi.RunMode;
import community.cloudy.services.spi.ServiceModule;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Checks that the machine has the files, the program and the ports that a module's settings name.
 */
record ModuleCheck(LoadedConfig loaded, ListenCheck listeners) {
  <C extends Record> List<ConfigFault> of(ServiceModule<C, ?> module, ModuleConfig config) {
    List<ConfigFault> faults = new ArrayList<>();
    loaded
        .problemsOf(module, config)
        .forEach(
            it ->
                faults.add(
                    new ConfigFault(DROPS_SETTING, it.origin(), Message.uncoded(it.message()))));
    if (!faults.isEmpty() || !config.enabled() || config.run() != RunMode.PROCESS) {
      return faults;
    }
    String id = module.descriptor().id();
    C settings = module.settings().cast(config.settings());
    missingProgram(module, config.json().path("program").asText())
        .ifPresent(it -> faults.add(fault(NOT_SERVED, id, "program", it)));
    for (PortUse use : module.ports(settings)) {
      if (use.port() == use.last()
          && use.protocol() == PortUse.Protocol.TCP
          && use.audience() != PortUse.Audience.OPTIONAL) {
        listeners
            .ofModule(id, use.port())
            .ifPresent(it -> faults.add(fault(NOT_SERVED, id, use.setting(), it)));
      }
    }
    for (PathUse use : module.paths(settings)) {
      (use.writes() ? PathTrouble.writing(use.path()) : PathTrouble.reading(use.path()))
          .ifPresent(it -> faults.add(fault(WARNING, id, use.setting(), it.message())));
    }
    return faults;
  }

  /** A default program that no package provides is optional. */
  private Optional<Message> missingProgram(ServiceModule<?, ?> module, String program) {
    if (!program.startsWith("/") || Files.isExecutable(Path.of(program))) {
      return Optional.empty();
    }
    return DeclaredPackages.providing(module, program)
        .map(name -> Message.of("config-package-missing", program, name))
        .or(
            () ->
                loaded
                    .written("services." + module.descriptor().id() + ".program")
                    .map(any -> Message.of("config-file-missing", program)));
  }

  private ConfigFault fault(
      ConfigFault.Severity severity, String id, String setting, Message reason) {
    String section = "services." + id;
    String key = setting.isEmpty() ? section : section + "." + setting;
    return new ConfigFault(
        severity,
        loaded.written(key).or(() -> loaded.written(section)).orElseThrow(),
        Message.of("config-unusable", key, reason));
  }
}
