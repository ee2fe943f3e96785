# Draws the banner's rows "QR ..#." in black on white, and passes on its other lines.
# With console=1 a square is two spaces, because the console's fonts may lack half blocks.
function draw(upper, lower,    x, line, pair) {
  for (x = 1; x <= length(upper); x++) {
    pair = (substr(upper, x, 1) == "#") (substr(lower, x, 1) == "#")
    if (console) line = line (pair == "10" ? "\033[40m  " : "\033[47m  ")
    else line = line (pair == "11" ? "█" : pair == "10" ? "▀" : pair == "01" ? "▄" : " ")
  }
  print "\033[30;107m" line "\033[0m"
}
/^QR [#.]+$/ {
  if (console) draw($2, "")
  else if (held == "") held = $2
  else { draw(held, $2); held = "" }
  next
}
held != "" { draw(held, ""); held = "" }
{ print }
