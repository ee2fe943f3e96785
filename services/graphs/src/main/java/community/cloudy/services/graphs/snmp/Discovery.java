package community.cloudy.services.graphs.snmp;

import community.cloudy.services.graphs.model.Device;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.snmp4j.smi.OID;
import org.snmp4j.smi.VariableBinding;

/** Finds out what a device has. */
final class Discovery {
  private final Asker asker;
  private final Device device;
  private final int repetitions;

  Discovery(Asker asker, Device device, int repetitions) {
    this.asker = asker;
    this.device = device;
    this.repetitions = repetitions;
  }

  /**
   * Looks.
   *
   * @param patient whether the first question is repeated if no answer comes
   * @return fails with {@link Unanswered}
   */
  CompletableFuture<Machine.Layout> look(boolean patient) {
    List<OID> system = List.of(Oids.UPTIME, Oids.SYSTEM_NAME, Oids.IF_NUMBER);
    return asker
        .ask(device, new Question(system, 0, patient))
        .thenCompose(
            answer ->
                answer instanceof Answer.Values values
                    ? tables(values.all())
                    : CompletableFuture.failedFuture(new Unanswered(answer)));
  }

  private CompletableFuture<Machine.Layout> tables(List<VariableBinding> system) {
    List<OID> wanted = new ArrayList<>(NeighbourTables.ENTRIES);
    wanted.addAll(RadioTable.entries());
    CompletableFuture<List<Interface>> interfaces =
        Walk.table(asker, device, Interface.COLUMNS, repetitions).thenApply(Interface::all);
    CompletableFuture<Set<OID>> present = Walk.present(asker, device, wanted);
    return interfaces.thenCompose(all -> present.thenCompose(has -> layout(system, all, has)));
  }

  private CompletableFuture<Machine.Layout> layout(
      List<VariableBinding> system, List<Interface> all, Set<OID> tables) {
    Map<Integer, Interface> interfaces = new HashMap<>();
    all.forEach(one -> interfaces.put(one.index(), one));
    return new NeighbourTables(asker, device, repetitions)
        .read(tables, all)
        .thenApply(
            neighbours ->
                new Machine.Layout(
                    interfaces,
                    Interface.text(system.get(1).getVariable()),
                    Interface.number(system.get(2).getVariable()),
                    RadioTable.among(tables),
                    neighbours));
  }
}
