# Functions that use kafka-lab's Tab completion in a bash without a terminal.
eval "$(kafka-lab completion bash)"
# tab LINE: prints the completions of the last word of LINE, one in each line.
tab() {
  COMP_LINE="$1" COMP_POINT="${#1}"
  _kafka_lab_complete "${1%% *}" "${1##* }" ""
  printf '%s\n' "${COMPREPLY[@]% }"
}
# Waits until the background process that answers this shell's completions (the "companion") is ready.
warm() { until [ -e "$TMPDIR/kafka-lab-tab-$$/answer" ]; do sleep 0.05; done; }
# timed LINE COUNT: completes LINE COUNT times, and prints each duration in milliseconds.
timed() {
  local count seconds TIMEFORMAT=%3R
  for ((count = 0; count < $2; count++)); do
    seconds="$({ time tab "$1" >/dev/null; } 2>&1)"
    echo "$((10#${seconds/[.,]/}))"
  done
}
