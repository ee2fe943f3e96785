package community.cloudy.services.web;

import community.cloudy.services.spi.web.Html;
import io.nayuki.qrcodegen.QrCode;

/** Draws a QR code for a page. */
final class QrPicture {
  private static final int MARGIN = 4;

  private QrPicture() {}

  /** Returns an element of SVG, black on white whatever the page's colours: cameras need that. */
  static String svg(String url) {
    QrCode code = QrCode.encodeText(url, QrCode.Ecc.MEDIUM);
    StringBuilder path = new StringBuilder();
    for (int y = 0; y < code.size; y++) {
      for (int x = 0; x < code.size; x++) {
        if (code.getModule(x, y)) {
          path.append('M').append(x + MARGIN).append(' ').append(y + MARGIN).append("h1v1h-1z");
        }
      }
    }
    String side = Integer.toString(code.size + 2 * MARGIN);
    return ("<svg role=\"img\" aria-label=\"%s\" viewBox=\"0 0 %s %<s\" shape-rendering=\"crispEdges\">"
            + "<path fill=\"#fff\" d=\"M0 0h%<sv%<sH0z\"/><path d=\"%s\"/></svg>")
        .formatted(Html.escaped(url), side, path);
  }
}
