# .gitlab-ci.yml: shows findings in the merge request as failed tests.
scheduler:
  image: alpine
  script:
    - wget -qO- "$TIGHTFIT_URL/tightfit-0.4.0-linux-amd64.tar.gz" | tar -xz -C /usr/local --strip-components=1
    - tightfit validate --strict -o junit configs/scheduler > scheduler.xml
  artifacts:
    when: always
    reports:
      junit: scheduler.xml
