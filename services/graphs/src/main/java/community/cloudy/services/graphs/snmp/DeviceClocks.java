package community.cloudy.services.graphs.snmp;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.snmp4j.MessageDispatcherImpl;
import org.snmp4j.MessageException;
import org.snmp4j.PDU;
import org.snmp4j.Target;
import org.snmp4j.TransportMapping;
import org.snmp4j.TransportStateReference;
import org.snmp4j.asn1.BERInputStream;
import org.snmp4j.mp.PduHandle;
import org.snmp4j.mp.PduHandleCallback;
import org.snmp4j.mp.SnmpConstants;
import org.snmp4j.security.UsmTimeEntry;
import org.snmp4j.security.UsmTimeTable;
import org.snmp4j.smi.Address;
import org.snmp4j.smi.OctetString;

/**
 * The boot count and time of each SNMPv3 device, by its address. snmp4j keeps them by engine ID,
 * which many RouterOS versions share. Thread-safe.
 */
final class DeviceClocks extends UsmTimeTable {
  private static final long serialVersionUID = 1;

  /** Whose message this thread handles: snmp4j passes no address to its time table. */
  private static final ThreadLocal<Address> DEVICE = new ThreadLocal<>();

  private final transient Map<Address, UsmTimeTable> tables = new ConcurrentHashMap<>();
  private final OctetString localEngine;

  DeviceClocks(OctetString localEngine) {
    super(localEngine, 0);
    this.localEngine = localEngine;
  }

  /** Must pass all messages, so that each is judged by its device's clock. */
  static final class Dispatcher extends MessageDispatcherImpl {
    @Override
    public <A extends Address> void processMessage(
        TransportMapping<? super A> transport,
        A from,
        BERInputStream message,
        TransportStateReference state) {
      DEVICE.set(from);
      super.processMessage(transport, from, message, state);
    }

    @Override
    public <A extends Address> PduHandle sendPdu(
        TransportMapping<? super A> transport,
        Target<A> to,
        PDU pdu,
        boolean expectResponse,
        PduHandleCallback<PDU> callback)
        throws MessageException {
      DEVICE.set(to.getAddress());
      return super.sendPdu(transport, to, pdu, expectResponse, callback);
    }
  }

  private UsmTimeTable table() {
    return tables.computeIfAbsent(DEVICE.get(), any -> new UsmTimeTable(localEngine, 0));
  }

  @Override
  public void addEntry(UsmTimeEntry entry) {
    table().addEntry(entry);
  }

  @Override
  public UsmTimeEntry getEntry(OctetString engine) {
    return table().getEntry(engine);
  }

  @Override
  public void removeEntry(OctetString engine) {
    table().removeEntry(engine);
  }

  @Override
  public synchronized UsmTimeEntry getTime(OctetString engine) {
    return table().getTime(engine);
  }

  @Override
  public synchronized int checkEngineID(OctetString engine, boolean discover, int boots, int time) {
    return table().checkEngineID(engine, discover, boots, time);
  }

  /**
   * Follows an authenticated clock that went back, as on a device that does not save its boot
   * count. A replayed answer still matches no open request.
   */
  @Override
  public synchronized int checkTime(UsmTimeEntry told) {
    if (table().checkTime(told) == SnmpConstants.SNMPv3_USM_NOT_IN_TIME_WINDOW) {
      table().addEntry(told);
    }
    return table().checkTime(told);
  }
}
