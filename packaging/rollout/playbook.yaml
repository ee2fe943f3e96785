# Sets up the hosts of the group "cloudy" as one community; see docs/rollout.md.
# It needs cloudy.deb, gossip.key and admin.password in its folder.
- name: Set up Cloudy
  hosts: cloudy
  become: "{{ ansible_facts.user_id | default('root') != 'root' }}"
  vars:
    cloudy_config:
      node: {name: "{{ inventory_hostname_short }}", community: village}
      gossip:
        join: "{{ groups.cloudy[:3] | map('extract', hostvars, 'ansible_host') | list }}"
        encrypt_key_file: /etc/cloudy/gossip.key
      auth: {admin_password_file: /etc/cloudy/admin.password}
      announcements:
        ssh: {type: ssh, port: 22}
  tasks:
    - name: Copy the secrets
      ansible.builtin.copy: {src: "{{ item }}", dest: /etc/cloudy/, mode: "0600"}
      loop: [gossip.key, admin.password]
      diff: false

    # Before the package, so that the node never opens its setup page.
    - name: Write the configuration
      ansible.builtin.copy:
        content: "{{ cloudy_config | to_nice_yaml }}"
        dest: /etc/cloudy/cloudy.yaml
        mode: "0640"

    - name: Copy the package
      ansible.builtin.copy: {src: cloudy.deb, dest: /var/cache/cloudy.deb, mode: "0644"}

    - name: Update the package lists
      ansible.builtin.apt: {update_cache: true}
      changed_when: false

    - name: Install the package
      ansible.builtin.apt: {deb: /var/cache/cloudy.deb}

    - name: Give the secrets to the agent
      ansible.builtin.file: {path: "/etc/cloudy/{{ item }}", owner: cloudy}
      loop: [gossip.key, admin.password]

    - name: Check the configuration
      ansible.builtin.command: cloudy config check
      changed_when: false

    - name: Start the agent
      ansible.builtin.service: {name: cloudy, state: started, enabled: true}

    - name: Reload it
      ansible.builtin.command: cloudy reload -o json
      register: reloaded
      changed_when: false

    - name: Restart it if a change needs that
      ansible.builtin.service: {name: cloudy, state: restarted}
      when: not ansible_check_mode and (reloaded.stdout | from_json).restart_needed | length > 0
